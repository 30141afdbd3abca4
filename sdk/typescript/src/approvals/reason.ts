import { openerOf, type Attempt } from "./attempt.js";
import { requestOf } from "./opening.js";
import { formatTime } from "./text.js";
import { groupsWithEnough, type Lapse, type Verdict } from "./verdict.js";

const AGAIN = "request it again";

/** Explains a verdict in one sentence, which says what can be done next. */
export function reasonOf(attempt: Attempt, { status, lapse, missing, approvers, rejecters }: Verdict): string {
  const { opening, state, versions } = attempt;
  const { groups, number, minGroups } = versions[0].message;
  const approving = groupsWithEnough(versions[0], ({ name }) => approvers.includes(name));
  const progress = `${approving} of ${groups.length} groups have approved, and version ${number} of the policy needs ${minGroups}`;
  switch (status) {
    case "WAITING":
      return `${progress}; missing: ${missing.join(", ")}`;
    case "APPROVED":
      return `${progress}: ${approvers.join(", ")}`;
    case "REJECTED":
      return `it was rejected by ${rejecters.join(", ")}, and cannot be approved unless one of those who rejected it approves${missing.length === 0 ? " a new attempt" : ""}`;
    case "LAPSED":
      return lapseReason(lapse!, opening.deadline);
    case "EXPIRED":
      return `its validity ended at ${formatTime(requestOf(opening).validUntil!)}: ${AGAIN}`;
    case "CANCELLED": {
      const operator = `an operator of member ${openerOf(attempt).holder.member}`;
      return `it was cancelled by ${state.cancellation?.signature ? opening.signer : operator}: ${AGAIN}`;
    }
  }
}

function lapseReason(lapse: Lapse, deadline: bigint): string {
  return {
    OPENER_KEY_STOLEN: `the key that opened it was reported as stolen: ${AGAIN} with another key`,
    POLICY_AMENDED: `the policy was amended, and the attempt takes no more approvals: ${AGAIN} under the current version`,
    DEADLINE_PASSED: `its deadline passed at ${formatTime(deadline)}, and too few approvals stand: ${AGAIN}`,
    LATER_ATTEMPT: "a later attempt has replaced it",
    TOO_FEW_KEYS:
      `too few people can still approve it, because keys are revoked or used up or the requester has no vote: ` +
      `lift a revocation, or amend the policy if enough people can still approve that, and ${AGAIN}`,
  }[lapse];
}
