// approvals.md, Status. A receipt is judged only for a request, so the rows for amendments do not occur here.
import { Choice, type Signed } from "../gen/quorate/approvals_pb.js";
import {
  isAmendment,
  lastVote,
  openerOf,
  peopleWith,
  voteOf,
  type Attempt,
  type CastVote,
  type KeyStates,
} from "./attempt.js";
import { requestOf } from "./opening.js";
import type { VoterKey } from "./signature.js";
import type { KeyHolder, PolicyVersion } from "./version.js";

const MAX_APPROVALS = 3;
const MAX_OPPOSITIONS = 4;

export type RequestStatus = "WAITING" | "APPROVED" | "REJECTED" | "LAPSED" | "EXPIRED" | "CANCELLED";
export type Lapse = "OPENER_KEY_STOLEN" | "POLICY_AMENDED" | "DEADLINE_PASSED" | "LATER_ATTEMPT" | "TOO_FEW_KEYS";

/** The status of a request at some time. */
export interface Verdict {
  readonly status: RequestStatus;
  /** Only if the status is `LAPSED`. */
  readonly lapse?: Lapse;
  /** The people whose approval can still help, in ascending order. */
  readonly missing: readonly string[];
  /** The people whose approval stands, in the order of the version. */
  readonly approvers: readonly string[];
  /** The people whose rejection stands, in the order of the version. */
  readonly rejecters: readonly string[];
  /** The last statement of each key, in the order in which the keys first voted. */
  readonly votes: readonly JudgedVote[];
}

/** A statement stands unless its key was reported as stolen since, or its signer has made a later one with another key. */
export interface JudgedVote extends CastVote {
  readonly standing: "STANDS" | "REPLACED" | "STOLEN";
}

type Test = (person: KeyHolder) => boolean;

/** The attempt must be authentic. Only the end of the validity is compared with `validAt`, which differs from `time` in an audit. */
export function verdictOf(attempt: Attempt, keys: KeyStates, time: bigint, validAt: bigint): Verdict {
  const { groups, message } = attempt.versions[0];
  const isStolenSince = (signed: Signed, holder: KeyHolder, key: VoterKey) =>
    keys(holder, key).theft > signed.revocations;
  const hasChosen = (choice: Choice) => (person: KeyHolder) => {
    const last = lastVote(attempt, person.keys);
    return last?.vote.choice === choice && !isStolenSince(last.signed, person, last.key) && hasVote(attempt, person);
  };
  const [approves, rejects] = [hasChosen(Choice.APPROVE), hasChosen(Choice.REJECT)];
  const canApprove: Test = (person) =>
    hasVote(attempt, person) &&
    person.keys.some((key) => hasApprovalLeft(attempt, key) && keys(person, key).revocation === 0n);
  const isWilling: Test = (person) => approves(person) || (!rejects(person) && canApprove(person));

  function endOfApprovals(): Lapse | undefined {
    const { holder, key } = openerOf(attempt);
    if (isStolenSince(attempt.signed, holder, key)) return "OPENER_KEY_STOLEN";
    if (!attempt.isUnderCurrentVersion) return "POLICY_AMENDED";
    if (time >= attempt.opening.deadline) return "DEADLINE_PASSED";
    return attempt.state.hasSuccessor ? "LATER_ATTEMPT" : undefined;
  }

  function statusOf(end?: Lapse): RequestStatus {
    const { validUntil } = requestOf(attempt.opening);
    if (attempt.state.cancellation) return "CANCELLED";
    if (validUntil !== undefined && validAt >= validUntil) return "EXPIRED";
    if (meetsThreshold(attempt, approves)) return "APPROVED";
    if (meetsThreshold(attempt, isWilling)) return end ? "LAPSED" : "WAITING";
    return meetsThreshold(attempt, (person) => isWilling(person) || rejects(person)) ? "REJECTED" : "LAPSED";
  }

  function standingOf(cast: CastVote): JudgedVote["standing"] {
    const person = peopleWith(attempt, cast.key)[0]!;
    if (isStolenSince(cast.signed, person, cast.key)) return "STOLEN";
    return lastVote(attempt, person.keys) === cast ? "STANDS" : "REPLACED";
  }

  const end = endOfApprovals();
  const status = statusOf(end);
  const isOpen = !end && (status === "WAITING" || status === "REJECTED");
  const lacking = isOpen ? groups.filter((group) => group.filter(approves).length < message.perGroup) : [];
  return {
    status,
    lapse: status === "LAPSED" ? (end ?? "TOO_FEW_KEYS") : undefined,
    missing: names(lacking, (person) => !approves(person) && canApprove(person)).sort(),
    approvers: names(groups, approves),
    rejecters: names(groups, rejects),
    votes: attempt.votes.map((cast) => ({ ...cast, standing: standingOf(cast) })),
  };
}

function names(groups: PolicyVersion["groups"], test: Test): string[] {
  return groups
    .flat()
    .filter(test)
    .map(({ name }) => name);
}

/** False for the requester, unless the version lets people vote on their own requests. */
function hasVote({ opening, versions }: Attempt, { name }: KeyHolder): boolean {
  return versions[0].message.requesterVotes || name !== opening.signer;
}

/** A key approves only while it has an opposition left, so that it can always take the approval back. */
function hasApprovalLeft(attempt: Attempt, key: VoterKey): boolean {
  const { approvals = 0, oppositions = 0 } = voteOf(attempt, key) ?? {};
  return approvals < MAX_APPROVALS && oppositions < MAX_OPPOSITIONS;
}

export function groupsWithEnough({ groups, message }: PolicyVersion, counts: Test): number {
  return groups.filter((group) => group.filter(counts).length >= message.perGroup).length;
}

export function meetsThreshold(attempt: Attempt, counts: Test): boolean {
  const needed = isAmendment(attempt) ? "amendmentGroups" : "minGroups";
  return attempt.versions.every((version) => groupsWithEnough(version, counts) >= version.message[needed]);
}
