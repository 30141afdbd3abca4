// approvals.md, Evaluation: the verdict of a ballot.
import { schemeNamed } from "../keys.js";
import type { Policy } from "./policy.js";
import { readSignature, type VoterKey } from "./signature.js";
import type { SignedBallot } from "./signed-decision.js";
import { statementText, type Request } from "./statement.js";

/** Whether a policy counts a vote. If several reasons apply, it is the first of these. */
export type VoteVerdict =
  | "other_chain"
  | "bad_signature"
  | "withdrawn"
  | "other_value"
  | "not_in_policy"
  | "unknown_key"
  | "key_not_valid"
  | "counts";

/** A vote of a signed decision, and whether a policy counts it for the expected value. */
export interface JudgedVote extends SignedBallot {
  /** The key that the signature claims to be of. */
  readonly key: VoterKey;
  /** The text that the verifier built, and checked the signature against. */
  readonly statement: string;
  readonly verdict: VoteVerdict;
}

export function judgeVote(
  policy: Policy,
  ballot: SignedBallot,
  request: Request,
  expected: { topic: string; value: string },
): JudgedVote {
  const { genesis } = policy;
  const { key, verifies } = readSignature(ballot.signature);
  const statement = statementText({ ...ballot, topic: expected.topic, request });

  function verdict(): VoteVerdict {
    if (![genesis.chainId, genesis.predecessor].includes(ballot.chainId)) return "other_chain";
    if (!verifies(statement, genesis.schemes.map(schemeNamed))) return "bad_signature";
    if (ballot.withdrawal) return "withdrawn";
    if (ballot.value !== expected.value) return "other_value";
    const approver = policy.groups.flat().find(({ name }) => name === ballot.voter);
    if (!approver) return "not_in_policy";
    const periods = approver.keys.filter((listed) => listed.key.text === key.text);
    if (periods.length === 0) return "unknown_key";
    const time = ballot.timeMillis;
    const isValid = periods.some(
      ({ validFrom = time, validUntil = time + 1n }) => validFrom <= time && time < validUntil,
    );
    return isValid ? "counts" : "key_not_valid";
  }

  return { ...ballot, key, statement, verdict: verdict() };
}
