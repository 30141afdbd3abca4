import { wellFormed } from "../errors.js";
import { QuorumKind, type VoteSignature } from "../gen/quorate/quorum_pb.js";
import { quorum, type Operation } from "../operations.js";
import { canSignFrom, type Policy } from "./policy.js";
import { requestFields, type Request, type Statement } from "./statement.js";

/**
 * Opens a signed decision whose electors are the approvers of a policy, apart from those whose keys have all ended.
 * Voting ends at `deadlineMillis`, or else when the request's validity ends.
 * @throws `FormatError` if the request is malformed, or too few approvers remain
 */
export function openRequest(
  policy: Policy,
  topic: string,
  request: Request,
  deadlineMillis = request.validUntil,
): Operation {
  const { minGroups: required, perGroup } = policy;
  const now = BigInt(Date.now());
  const groups = policy.groups
    .map((group) => ({ ids: group.filter((approver) => canSignFrom(approver, now)).map(({ name }) => name) }))
    .filter(({ ids }) => ids.length >= perGroup);
  wellFormed(
    groups.length >= required,
    `the policy needs ${required} groups, but only ${groups.length} still have enough approvers with a valid key`,
  );
  return quorum.open({
    decision: topic,
    electorate: { case: "grouped", value: { groups, required, perGroup } },
    quorum: QuorumKind.GROUPS,
    ballot: { deadline: deadlineMillis },
    request: requestFields(request),
  });
}

/** Relays a signed statement. A key of the voter's member must send a vote; a key of any member may send a withdrawal. */
export function relayStatement({ topic, voter, value, comment }: Statement, signature: VoteSignature): Operation {
  const call = { instanceId: voter, decision: topic, comment, signature };
  return value === undefined ? quorum.withdraw(call) : quorum.signedVote({ ...call, value });
}
