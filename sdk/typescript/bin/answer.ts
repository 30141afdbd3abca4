// What a genuine receipt says about its subject. See verifying.md, The exit status.
import { toHex, type Claim, type Header, type LogRange } from "@quorate/client";
import { Status } from "@quorate/client/proto/quorum";
import { check } from "#internal/errors";
import { quoted } from "#internal/quoted";
import { readDecision } from "#internal/receipt/decision";
import { caveatOf } from "./caveat.js";

/** The options --key, --table and --decision, or --tx and --expiry. */
export type ClaimSubject = { kind: string; name: string } | { transaction: string; expiryMillis?: bigint };

/** `value` is a result that `--expect WORD:VALUE` can demand. */
export interface Answer {
  word: string;
  value?: string;
}

/** The possible answers, by the option that names the subject. The first of each is yes. */
export const ANSWERS: Record<string, readonly string[]> = {
  key: ["present", "absent"],
  log: ["present", "absent"],
  tx: ["succeeded", "failed", "refused", "absent"],
  decision: ["decided", "open", "undecided", "absent"],
};

export function checkSubject(subject: ClaimSubject, claim: Claim): void {
  const problem = "the receipt is genuine, but it is not about the";
  if ("transaction" in subject) {
    const { transaction, expiryMillis } = subject;
    const isAbout =
      claim.kind === "unexecuted"
        ? toHex(claim.id) === transaction && (expiryMillis ?? claim.expiryMillis) === claim.expiryMillis
        : claim.kind === "executed" && toHex(claim.result.transactionId) === transaction;
    const expiry = expiryMillis === undefined ? "" : ` with the expiry ${expiryMillis}`;
    check("claim", isAbout, `${problem} transaction ${transaction}${expiry}`);
    return;
  }
  const wanted = `${problem} ${subject.kind} ${quoted(subject.name)}`;
  check("claim", claim.kind === "entry", wanted);
  const { kind, name } = claim.entry;
  check("claim", kind === subject.kind && name === subject.name, `${wanted}: it is about the ${kind} ${quoted(name)}`);
}

export function answerOf(claim: Claim, block: Header, range: LogRange | undefined): Answer {
  const presence = (isPresent: boolean): Answer => ({ word: isPresent ? "present" : "absent" });
  if (range) return presence(range.entries.length > 0);
  if (claim.kind === "unexecuted") return presence(false);
  if (claim.kind === "entries") return presence(claim.entries.every(({ value }) => value !== undefined));
  if (claim.kind === "executed") {
    const { failure, results } = claim.result;
    return { word: failure ? "failed" : caveatOf(results)?.refused ? "refused" : "succeeded" };
  }
  const { entry } = claim;
  if (entry.kind !== "decision" || entry.value === undefined) return presence(entry.value !== undefined);
  const decision = readDecision(entry, block.timeMillis);
  check("claim", decision, "the decision has a format that this version does not support: update quorate-verify");
  if (decision.status === Status.DECIDED) return { word: "decided", value: decision.unapprovedResult };
  return { word: [Status.OPEN, Status.COMMITTING, Status.REVEALING].includes(decision.status) ? "open" : "undecided" };
}

/** Why this is not the answer that the user expects, unless it is. */
export function differenceFrom(expected: string | undefined, { word, value }: Answer): string | undefined {
  const whole = value === undefined ? word : `${word}:${value}`;
  const accepted = expected === undefined ? Object.values(ANSWERS).map(([yes]) => yes) : [expected];
  if (accepted.includes(word) || accepted.includes(whole)) return undefined;
  const remark =
    expected === undefined
      ? `; to accept that, name its subject and add --expect ${word}`
      : `, and not ${quoted(expected)}`;
  return `the receipt is genuine, but its answer is ${quoted(whole)}${remark}`;
}
