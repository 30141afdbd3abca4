// approvals.md, Well-formed decisions. A malicious quorum can sign a state that no execution leads to.
import { create, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { equal, toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { KeySchema } from "../gen/quorate/members_pb.js";
import * as proto from "../gen/quorate/quorum_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import { isInRange, tryDecode } from "../protobuf.js";
import { isClosed } from "../receipt/decision.js";
import { decodeSshKey } from "../ssh.js";
import { readSignature } from "./signature.js";
import { checkComment, checkName, checkTopic, checkValue, requestHash, type Request } from "./statement.js";

/** A vote as a receipt shows it. */
export interface SignedBallot {
  readonly voter: string;
  readonly value: string;
  readonly comment: string;
  /** The time of its block. */
  readonly timeMillis: bigint;
  /** The chain that its statement names. After a restart, that can be the earlier one. */
  readonly chainId: string;
  readonly signature: proto.VoteSignature;
  /** Whether it came after the decision was decided. */
  readonly late: boolean;
  readonly withdrawal?: { cause: proto.Ballot_Withdrawal_Cause; timeMillis: bigint; comment: string };
}

/**
 * Reads the request and the ballots, oldest first, of a proven signed decision that is not pruned.
 * @throws `FormatError` if the decision is malformed
 */
export function readSignedDecision(claim: EntryClaim): { request: Request; ballots: SignedBallot[] } {
  const parts = <D extends DescMessage>(kind: string, schema: D) =>
    claim.parts.filter((part) => part.kind === kind).map((part) => ({ name: part.name, value: decode(schema, part) }));
  const decision = decode(proto.DecisionSchema, claim);
  checkTopic(claim.name);
  wellFormed(decision.topic === claim.name, "it names another topic");
  checkRecord(decision);

  const request = parts("request", proto.RequestSchema)[0]!.value;
  wellFormed(equal(requestHash(request), decision.requestHash!), "it names another request");
  for (const { value } of parts("electors", proto.ElectorateSchema)) {
    for (const { instance } of value.electors) checkName(instance);
  }
  const stolen = new Map<string, bigint | undefined>();
  for (const { name, value } of parts("members/keys", KeySchema)) {
    if (value.sshKey.length > 0) decodeSshKey(value.sshKey);
    stolen.set(name, value.stolenTime);
  }
  const ballots = parts("ballot", proto.BallotSchema).map(({ value }) =>
    readBallot(value, stolen.get(toHex(value.key))),
  );
  return { request, ballots: ballots.reverse() };
}

function decode<D extends DescMessage>(schema: D, { value }: EntryClaim): MessageShape<D> {
  const message = tryDecode(schema, value);
  wellFormed(message && isInRange(schema, message), `a ${schema.name} cannot be decoded, or has a number out of range`);
  return message;
}

function checkRecord({
  opener,
  opened,
  closing,
  rules,
  count = create(proto.Decision_CountSchema),
}: proto.Decision): void {
  wellFormed(opener.length >= 1 && opener.length <= 4096 && opened?.transaction.length === 32, "it has no opening");
  wellFormed(!closing || isClosed(closing.status), "it was closed as open");
  wellFormed(rules?.electorateHash?.length === 32, "its electors are not listed");
  const { totalInstances, totalWeight, quorum, groups, requiredGroups } = rules;
  wellFormed(totalInstances >= 1 && totalInstances <= 100, "it does not have 1 to 100 electors");
  wellFormed(
    rules.weighting === proto.Weighting.EQUAL &&
      totalWeight === BigInt(totalInstances) &&
      rules.weightlessInstances === 0,
    "its weights are not equal",
  );
  wellFormed(
    quorum !== proto.QuorumKind.PLURALITY && rules.ballot?.commitDeadline === undefined,
    "it has a plurality or a secret ballot",
  );
  wellFormed(
    quorum === proto.QuorumKind.GROUPS
      ? requiredGroups >= 1 && requiredGroups <= groups && rules.perGroup >= 1
      : groups === 0,
    "its groups do not fit its quorum",
  );
  wellFormed(
    count.weight <= totalWeight && (count.leading?.weight ?? 0n) <= totalWeight,
    "it counts more votes than it has electors",
  );
  wellFormed((count.leading === undefined) === (count.leadingValue === undefined), "its leading value is incomplete");
}

function readBallot(
  { instance, value, weight, key, counted, signed }: proto.Ballot,
  stolenTime?: bigint,
): SignedBallot {
  wellFormed(weight === 1n && key.length > 0 && counted?.transaction.length === 32, "a ballot was not cast");
  wellFormed(signed?.signature && signed.chain.length === 32, "a ballot is not signed");
  const { signature, comment, late, withdrawal } = signed;
  checkName(instance);
  checkValue(value);
  checkComment(comment);
  checkComment(withdrawal?.comment ?? "");
  readSignature(signature);
  const ballot = {
    voter: instance,
    value,
    comment,
    timeMillis: signed.time,
    chainId: toHex(signed.chain),
    signature,
    late,
  };
  if (withdrawal) {
    return {
      ...ballot,
      withdrawal: { cause: withdrawal.cause, timeMillis: withdrawal.time, comment: withdrawal.comment },
    };
  }
  if (stolenTime === undefined) return ballot;
  return {
    ...ballot,
    withdrawal: { cause: proto.Ballot_Withdrawal_Cause.STOLEN_KEY, timeMillis: stolenTime, comment: "" },
  };
}
