// approvals.md, Verification. The order of the steps is part of the specification.
import { create } from "@bufbuild/protobuf";
import {
  requireBigInt,
  requireBytes,
  requireId,
  requireIterable,
  requireObject,
  requireText,
  requireType,
} from "../arguments.js";
import { equal, toHex } from "../bytes.js";
import type { Header } from "../consensus.js";
import { FormatError, QuorateError, wellFormed } from "../errors.js";
import { NameSchema, NameStateSchema, StoredVersionSchema, type Name } from "../gen/quorate/approvals_pb.js";
import type { Genesis } from "../genesis.js";
import { schemeNamed, type Scheme } from "../keys.js";
import { quoted } from "../quoted.js";
import { verifyAnyReceipt, type Pin, type Proven } from "../receipt/verify.js";
import { findAttempt, readKeyStates, type Attempt } from "./attempt.js";
import { checkDescent, checkSigned, isOlder } from "./authentic.js";
import { idOf, requestOf, type Subject } from "./opening.js";
import { reasonOf } from "./reason.js";
import { nameKey, ProvenTables } from "./tables.js";
import { formatTime } from "./text.js";
import { verdictOf, type Verdict } from "./verdict.js";

const MAX_CLOCK_LEAD_MILLIS = 60_000n;
const DEFAULT_MAX_AGE_MILLIS = 300_000n;

/** What a caller wants to be approved. **Take none of it from the receipt.** */
export interface ApprovalQuery {
  /** The pin of the policy, which is the hash of any of its versions in hex. */
  readonly policy: string;
  /** The name of the request. */
  readonly request: string;
  /** The artifacts that you are about to use, with digests that you computed. A request with subjects needs at least one. */
  readonly subjects?: readonly Subject[];
  /**
   * How old the receipt's block may be. It bounds how long a withdrawal can stay hidden.
   * Default: five minutes, counted from `atMillis` if that has passed.
   */
  readonly maxAgeMillis?: bigint;
  /** For an audit: the time at which the approval must have been valid. Withdrawals and thefts apply at any such time. */
  readonly atMillis?: bigint;
  /** Whether the request may have been approved under a version before the pin. */
  readonly acceptOlderVersions?: boolean;
  /** Default: this machine's clock. */
  readonly nowMillis?: bigint;
}

/** An attempt whose signatures are valid, with its status. */
export interface Judged extends Verdict {
  readonly attempt: Attempt;
  /** A sentence for people. */
  readonly reason: string;
}

/** Why a verified receipt gives no verdict on what the caller asked. */
export type Cause = "unknown_pin" | "not_requested" | "invalid" | "older_version" | "other_subjects" | "age";

interface Refusal {
  readonly cause: Cause;
  /** A sentence for people. */
  readonly reason: string;
  /** The attempt, if it is authentic but is not the one that the caller needs. */
  readonly shown?: Judged;
}

/** What a receipt says about a request. It has a `status` or a `cause`, and is an approval only if `approved` is true. */
export type ApprovalResult = Proven<
  | (Judged & { readonly approved: boolean; readonly cause?: undefined })
  | (Refusal & { readonly approved: false; readonly status?: undefined })
>;

/** The receipt is genuine, but no approval. If the status is `WAITING`, a later receipt may be one. */
export class NotApprovedError extends QuorateError {
  override name = "NotApprovedError";
  constructor(readonly result: ApprovalResult) {
    super(`not approved (${result.cause ?? result.status}): ${result.reason}`);
  }
}

/**
 * Returns only if the receipt proves that enough people of the policy have signed what the caller asks about. It verifies
 * their signatures and those of every amendment since the pin, and needs no node.
 * @throws `ReceiptRefusedError` if the receipt proves nothing, {@link NotApprovedError} if it proves no approval
 */
export function requireApproval(
  genesis: Genesis,
  receipt: Uint8Array,
  query: ApprovalQuery,
  trusted?: Pin,
): Proven<Judged> {
  const result = verifyRequest(genesis, receipt, query, trusted);
  if (!result.approved) throw new NotApprovedError(result);
  return result;
}

/**
 * Like {@link requireApproval}, but **also returns if the request is not approved**, and says why.
 * @throws `ReceiptRefusedError` if the receipt proves nothing
 */
export function verifyRequest(
  genesis: Genesis,
  receipt: Uint8Array,
  query: ApprovalQuery,
  trusted?: Pin,
): ApprovalResult {
  requireQuery(query);
  const { nowMillis = BigInt(Date.now()) } = query;
  const { block, claim } = verifyAnyReceipt(genesis, receipt, trusted);
  const refused = (refusal: Refusal) => ({ ...refusal, approved: false as const, block });
  if (claim.kind !== "entries") return refused({ cause: "invalid", reason: "the receipt is not that of a request" });
  let finding;
  try {
    finding = judge(new ProvenTables(claim.entries), genesis.schemes.map(schemeNamed), query, nowMillis);
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return refused({
      cause: "invalid",
      reason: `the receipt is forged, or was fetched for another request or pin: ${error.message}`,
    });
  }
  // Whatever an old receipt shows may have changed since, so its age comes before all that it shows.
  const age = wrongAge(block, nowMillis, query);
  if (age) return refused({ cause: "age", reason: age, shown: "cause" in finding ? finding.shown : finding });
  return "cause" in finding ? refused(finding) : { ...finding, approved: finding.status === "APPROVED", block };
}

function requireQuery(query: ApprovalQuery): void {
  requireObject("the query", query);
  const { policy, request, subjects = [], acceptOlderVersions: older = false } = query;
  requireId("the pin of the policy", policy);
  requireText("the name of the request", request);
  requireIterable("subjects", subjects, "an array of results of subjectOf");
  for (const { name, sha256 } of subjects) {
    requireText("the name of a subject", name);
    requireBytes("the digest of a subject", sha256);
  }
  for (const time of ["maxAgeMillis", "atMillis", "nowMillis"] as const) {
    if (query[time] !== undefined) requireBigInt(time, query[time]);
  }
  requireType(typeof older === "boolean", "acceptOlderVersions", older, "true or false");
}

function judge(tables: ProvenTables, schemes: Scheme[], query: ApprovalQuery, now: bigint): Judged | Refusal {
  const { policy: pin, subjects = [], atMillis = now, acceptOlderVersions } = query;
  if (!tables.find("versions", pin, StoredVersionSchema)) {
    return { cause: "unknown_pin", reason: "no version of a policy has this hash: check the pin and the chain" };
  }
  const name = create(NameSchema, { policy: tables.version(pin).version.policy, name: query.request });
  const { lastApproved, lastAttempt } = tables.get("names", nameKey(name), NameStateSchema);
  const authentic = (number: number) => {
    const attempt = findRequest(tables, name, number);
    if (!attempt) return undefined;
    checkSigned(schemes, attempt);
    checkDescent(tables, schemes, pin, attempt);
    return { attempt, ...verdictOf(attempt, readKeyStates(tables, attempt), now, atMillis) };
  };
  const approved = authentic(lastApproved);
  const last = lastAttempt === lastApproved ? approved : authentic(lastAttempt);
  const isRefusedAsOlder = (attempt: Attempt) => !acceptOlderVersions && isOlder(tables, pin, attempt);
  const stands = approved?.status === "APPROVED" && !isRefusedAsOlder(approved.attempt);
  const found = stands ? approved : (last ?? approved);
  if (!found) return { cause: "not_requested", reason: "the policy has no request of this name" };

  const { attempt } = found;
  const shown = { ...found, reason: reasonOf(attempt, found) };
  if (isRefusedAsOlder(attempt)) {
    const reason = `the request was made under version ${attempt.versions[0].message.number} of the policy, which is older than the pin`;
    return { cause: "older_version", reason, shown };
  }
  const difference = subjectDifference(subjects, requestOf(attempt.opening).subjects);
  return difference ? { cause: "other_subjects", reason: difference, shown } : shown;
}

function findRequest(tables: ProvenTables, name: Name, number: number): Attempt | undefined {
  const attempt = findAttempt(tables, { name, number });
  if (!attempt) return undefined;
  const own = idOf(attempt.opening).name;
  const isSame = own.policy === name.policy && own.name === name.name && !own.amendment;
  wellFormed(isSame, "the attempt is one of another request");
  return attempt;
}

/** The name must match too. Otherwise a requester could have a back door approved as `NOTES.txt`, and ship it as the release. */
function subjectDifference(given: readonly Subject[], requested: readonly Subject[]): string | undefined {
  if (given.length === 0 && requested.length > 0) {
    return "the request has subjects, and none was given to compare them with";
  }
  for (const { name, sha256 } of given) {
    const named = requested.find((subject) => subject.name === name);
    if (!named) {
      const twin = requested.find((subject) => equal(subject.sha256, sha256));
      const hint = twin ? `, but has the digest of ${quoted(twin.name)}` : "";
      return `${quoted(name)} is not a subject of the request${hint}`;
    }
    if (!equal(named.sha256, sha256)) {
      return `${quoted(name)} has the digest sha256:${toHex(sha256)}, but the request is for sha256:${toHex(named.sha256)}`;
    }
  }
  return undefined;
}

function wrongAge(
  { timeMillis }: Header,
  now: bigint,
  { maxAgeMillis, atMillis = now }: ApprovalQuery,
): string | undefined {
  const receipt = `the receipt is of ${formatTime(timeMillis)}`;
  const maxAge = maxAgeMillis ?? DEFAULT_MAX_AGE_MILLIS;
  const isAudited = maxAgeMillis === undefined && atMillis < now;
  if ((isAudited ? atMillis : now) - timeMillis > maxAge) {
    return `${receipt}, which is more than ${maxAge / 1000n} s ${isAudited ? "before the audited time" : "ago"}: fetch a new one`;
  }
  if (timeMillis - now > MAX_CLOCK_LEAD_MILLIS) return `${receipt}, which is in the future: check this machine's clock`;
  return undefined;
}
