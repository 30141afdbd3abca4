// approvals.md, Evaluation. The order of the checks is part of the specification.
import { requireBytes, requireText } from "../arguments.js";
import { equal, toHex } from "../bytes.js";
import type { Header } from "../consensus.js";
import { FormatError, QuorateError } from "../errors.js";
import { Status } from "../gen/quorate/quorum_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import { quoted } from "../quoted.js";
import { isClosed, readDecision, type DecisionFacts } from "../receipt/decision.js";
import { verifyAnyReceipt } from "../receipt/verify.js";
import { canSignFrom, type Approver, type Policy } from "./policy.js";
import { readSignedDecision } from "./signed-decision.js";
import { formatTime, type Request, type Subject } from "./statement.js";
import { judgeVote, type JudgedVote } from "./votes.js";

const MAX_CLOCK_SKEW_MILLIS = 60_000n;

/** What a caller wants to be approved. **Take none of it from the receipt.** */
export interface Expectation {
  readonly topic: string;
  /** Default: `approve`. */
  readonly value?: string;
  /** The artifacts that you are about to use, with digests that you computed. A request with subjects needs at least one. */
  readonly subjects?: readonly Subject[];
  /** How old the receipt's block may be. It bounds how long a withdrawal can stay hidden. */
  readonly maxAgeMillis?: bigint;
  /** Default: this machine's clock. */
  readonly nowMillis?: bigint;
}

/** What a receipt shows of a decision. Without a well-formed signed decision, it has no request and no votes. */
export interface Findings {
  readonly block: Header;
  readonly request?: Request;
  /** All votes, oldest first, including those that do not count. */
  readonly votes: readonly JudgedVote[];
}

/** A decision that met a policy. Only {@link requireApproval} returns this type. */
export interface Approval extends Findings {
  readonly topic: string;
  readonly value: string;
  readonly request: Request;
  /** The approvers whose votes count. */
  readonly approvers: readonly string[];
}

/** The checks of approvals.md, Evaluation. */
export type PolicyCheck = "topic" | "signed" | "subject" | "validity" | "result" | "signatures" | "age";

/** The receipt is genuine, but no approval. If it is `pending`, a later receipt may be one. */
export class PolicyUnmetError extends QuorateError {
  override name = "PolicyUnmetError";
  constructor(
    readonly check: PolicyCheck,
    readonly reason: string,
    readonly findings: Findings,
    readonly pending = false,
  ) {
    super(`not approved at check ${check}: ${reason}`);
  }
}

/**
 * Returns only if the receipt proves that enough of the policy's approvers have signed what the caller expects. It
 * verifies their signatures itself, and needs no node.
 * @throws `ReceiptRefusedError` if the receipt proves nothing, {@link PolicyUnmetError} if it proves no approval
 */
export function requireApproval(policy: Policy, receipt: Uint8Array, expected: Expectation): Approval {
  const { topic, value = "approve", subjects = [], maxAgeMillis, nowMillis = BigInt(Date.now()) } = expected;
  requireText("the topic", topic);
  requireText("the value", value);
  for (const { name, sha256 } of subjects) {
    requireText("the name of a subject", name);
    requireBytes("the digest of a subject", sha256);
  }
  const { block, claim } = verifyAnyReceipt(policy.genesis, receipt, policy.trusted);
  if (claim.kind !== "entry" || claim.entry.kind !== "decision" || claim.entry.name !== topic) {
    throw new PolicyUnmetError("topic", `the receipt is not of the decision ${quoted(topic)}`, { block, votes: [] });
  }
  const { decision, request, ballots } = requireSigned(claim.entry, block);
  const votes = ballots.map((ballot) => judgeVote(policy, ballot, request, { topic, value }));
  const findings = { block, request, votes };

  const mismatch = subjectMismatch(request.subjects ?? [], subjects);
  if (mismatch) throw new PolicyUnmetError("subject", mismatch, findings);
  if (request.validUntil !== undefined && nowMillis >= request.validUntil) {
    throw new PolicyUnmetError(
      "validity",
      `the request was valid only until ${formatTime(request.validUntil)}`,
      findings,
    );
  }
  const { approvers, shortfall, canBeMet } = countSignatures(policy, decision, findings);
  if (decision.unapprovedResult !== value) {
    const pending = !isClosed(decision.status) && canBeMet;
    throw new PolicyUnmetError("result", otherResult(decision, value, shortfall), findings, pending);
  }
  if (shortfall) throw new PolicyUnmetError("signatures", shortfall, findings, canBeMet);
  if (maxAgeMillis !== undefined && nowMillis - block.timeMillis > maxAgeMillis) {
    const reason = `the receipt is of ${formatTime(block.timeMillis)}, which is too long ago, so it could hide a withdrawal: get a new one`;
    throw new PolicyUnmetError("age", reason, findings, true);
  }
  if (maxAgeMillis !== undefined && block.timeMillis > nowMillis + MAX_CLOCK_SKEW_MILLIS) {
    const reason = `the receipt is of ${formatTime(block.timeMillis)}, which is in the future, so its age is unknown: check this machine's clock`;
    throw new PolicyUnmetError("age", reason, findings, true);
  }
  return { ...findings, topic, value, approvers };
}

function requireSigned(entry: EntryClaim, block: Header) {
  const nothing = { block, votes: [] };
  const name = `the decision ${quoted(entry.name)}`;
  if (!entry.value) throw new PolicyUnmetError("topic", `${name} has not been opened`, nothing, true);
  const unmet = (reason: string) => new PolicyUnmetError("signed", reason, nothing);
  const malformed = `${name} is malformed, or needs a newer version of this package`;
  const decision = readDecision(entry, block.timeMillis);
  if (!decision) throw unmet(malformed);
  if (decision.record.pruned) throw unmet("the decision was pruned, so it holds no signatures");
  if (!decision.record.requestHash) {
    throw unmet("the decision is not signed, so it holds only the validators' word that somebody voted");
  }
  try {
    return { decision, ...readSignedDecision(entry) };
  } catch (error) {
    throw error instanceof FormatError ? unmet(`${malformed}: ${error.message}`) : error;
  }
}

/** The name must match too. Otherwise an opener could add a back door as `NOTES.txt`, and ship it as the release. */
function subjectMismatch(requested: readonly Subject[], given: readonly Subject[]): string | undefined {
  if (given.length === 0 && requested.length > 0)
    return "the request has subjects, and none was given to compare with them";
  for (const { name, sha256 } of given) {
    const named = requested.find((subject) => subject.name === name);
    if (!named) return `the request has no subject named ${quoted(name)}`;
    if (!equal(named.sha256, sha256)) {
      return `${quoted(name)} has the digest sha256:${toHex(sha256)}, but the request is for sha256:${toHex(named.sha256)}`;
    }
  }
  return undefined;
}

/** There is a `shortfall`, which says what is missing, unless enough approvers have signed. */
function countSignatures({ groups, minGroups, perGroup }: Policy, decision: DecisionFacts, { block, votes }: Findings) {
  const approvers = [...new Set(votes.filter(({ verdict }) => verdict === "counts").map(({ voter }) => voter))];
  const { status, record, electors } = decision;
  const deadline = record.rules?.ballot?.deadline;
  const takesVotes =
    status === Status.OPEN || (status === Status.DECIDED && (deadline === undefined || block.timeMillis < deadline));
  const hasSigned = ({ name }: Approver) => approvers.includes(name);
  const canStillSign = (approver: Approver) =>
    takesVotes &&
    canSignFrom(approver, block.timeMillis) &&
    electors.some(({ instance }) => instance === approver.name) &&
    !votes.some(({ voter }) => voter === approver.name);
  const groupsWith = (test: (approver: Approver) => boolean) =>
    groups.filter((group) => group.filter(test).length >= perGroup).length;

  const signed = groupsWith(hasSigned);
  const canBeMet = groupsWith((approver) => hasSigned(approver) || canStillSign(approver)) >= minGroups;
  const shortfall =
    `${signed} of the ${minGroups} required ${minGroups === 1 ? "group has" : "groups have"} signed` +
    (canBeMet ? "" : ", and too few approvers can still vote");
  return { approvers, canBeMet, shortfall: signed < minGroups ? shortfall : undefined };
}

function otherResult({ status, unapprovedResult = "" }: DecisionFacts, expected: string, shortfall?: string): string {
  switch (status) {
    case Status.DECIDED:
      return `the decision is decided for ${quoted(unapprovedResult)}, not for ${quoted(expected)}`;
    case Status.CANCELLED:
      return "the request was cancelled";
    case Status.EXPIRED:
      return "the deadline passed before the decision had a result";
    case Status.NO_CONSENSUS:
      return "the decision closed without a result, because no value could win any more";
    default:
      return `the decision has no result yet${shortfall ? `: ${shortfall}` : ""}`;
  }
}
