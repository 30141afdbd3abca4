// approvals.md, Verification: what makes an attempt authentic. A malicious quorum can sign a state that no execution leads to.
import { equals } from "@bufbuild/protobuf";
import { toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { Choice, VersionSchema, type Signed } from "../gen/quorate/approvals_pb.js";
import type { Scheme } from "../keys.js";
import { findAttempt, openerOf, peopleWith, voteOf, type Attempt } from "./attempt.js";
import { idOf, MAX_TIME, nextVersionOf } from "./opening.js";
import { readSignature } from "./signature.js";
import { statementText, type Statement } from "./statement.js";
import type { HashedVersion, ProvenTables } from "./tables.js";
import { meetsThreshold } from "./verdict.js";

/** Checks that the attempt's version descends from the pin by signed amendments, or is an ancestor of the pin. */
export function checkDescent(tables: ProvenTables, schemes: Scheme[], pin: string, attempt: Attempt): void {
  const own = toHex(attempt.opening.version);
  // The pin vouches for all versions before it by their hashes.
  if (isOlder(tables, pin, attempt)) tables.versionsAfter(own, pin);
  else for (const version of tables.versionsAfter(pin, own)) checkInstalled(tables, schemes, version);
}

export function isOlder(tables: ProvenTables, pin: string, { versions }: Attempt): boolean {
  return versions[0].message.number < tables.version(pin).version.number;
}

/** Thefts are ignored, because a version takes effect for good. */
function checkInstalled(tables: ProvenTables, schemes: Scheme[], { version, amendment: id }: HashedVersion): void {
  const amendment = id && findAttempt(tables, idOf({ id }));
  const proposed = amendment && nextVersionOf(amendment.opening);
  wellFormed(proposed && equals(VersionSchema, proposed, version), "no amendment proposes one of the versions");
  checkSigned(schemes, amendment);
  wellFormed(
    meetsThreshold(amendment, ({ keys }) => keys.some((key) => voteOf(amendment, key)?.vote.choice === Choice.APPROVE)),
    "too few people have approved one of the versions",
  );
}

/** Building a statement also checks the form of its opening and its vote. */
export function checkSigned(schemes: Scheme[], attempt: Attempt): void {
  const { opening, signed, votes, state } = attempt;
  const check = ({ signature, time }: Signed, statement: Statement) => {
    wellFormed(time >= 0n && time <= MAX_TIME, "a statement has an impossible time");
    wellFormed(readSignature(signature).verifies(statementText(statement), schemes), "a signature is not valid");
  };
  // Who has opened a request decides who has a vote on it.
  openerOf(attempt);
  check(signed, { action: "opening", chainId: chainOf(signed), opening });
  for (const { key, vote, signed } of votes) {
    wellFormed(
      peopleWith(attempt, key)[0]?.name === vote.signer,
      "a vote is signed by a key that the policy does not list for its signer",
    );
    check(signed, { action: "vote", chainId: chainOf(signed), opening, vote });
  }
  if (state.cancellation?.signature) {
    check(state.cancellation, { action: "cancellation", chainId: chainOf(state.cancellation), opening });
  }
}

/** A statement may name a chain from before a restart. The hash of its version binds it to the policy. */
function chainOf({ chain }: Signed): string {
  wellFormed(chain.length === 32, "a statement names no chain");
  return toHex(chain);
}
