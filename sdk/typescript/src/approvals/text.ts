// approvals.md, Plain text, and the names of approvals.md, Versions.
import { requireText } from "../arguments.js";
import { bytesOf } from "../bytes.js";
import { wellFormed } from "../errors.js";

export const MAX_PERSON_LENGTH = 64;

const NOT_PLAIN =
  /[\0-\x1f\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\u{e0000}-\u{e007f}\p{Cs}]/u;
/** 400 years, after which the calendar repeats. */
const CALENDAR_CYCLE_MILLIS = 146_097n * 86_400_000n;

/** Gives a description from any system the form that is signed: line feeds, none at the end, and four spaces for a tab. */
export function normalizeDescription(text: string): string {
  requireText("the text", text);
  const lines = text.replaceAll("\t", "    ").split(/\r\n|\r|\n/);
  while (lines.at(-1) === "") lines.pop();
  return lines.join("\n");
}

/** As {@link normalizeDescription}, but line ends become spaces. */
export function normalizeComment(text: string): string {
  return normalizeDescription(text).replaceAll("\n", " ");
}

export function checkLine(what: string, text: string, maxBytes: number, remedy = "shorten it"): void {
  const { length } = bytesOf(text);
  wellFormed(length <= maxBytes, `${what} has at most ${maxBytes} bytes, not ${length}: ${remedy}`);
  wellFormed(!NOT_PLAIN.test(text), `${what} may not contain control, bidirectional or invisible characters`);
}

export function checkName(what: string, name: string, maxLength: number): void {
  wellFormed(
    name.length <= maxLength && /^[!-~]+( [!-~]+)*$/.test(name),
    `the name of ${what} must have 1 to ${maxLength} printable ASCII characters, with only single spaces between words`,
  );
}

export function checkMemberName(name: string): void {
  wellFormed(/^[\w.-]{1,64}$/.test(name), "the name of a member has 1 to 64 letters, digits, '.', '_' and '-'");
}

export function checkPolicyName(name: string): void {
  wellFormed(/^[\w.-]{1,64}\/[\w.-]{1,64}$/.test(name), "a policy needs a full name, such as acme/releases");
}

/** A block time as in `2027-03-01T00:00:00Z`. A forged one may be later than any `Date`. */
export function formatTime(millis: bigint): string {
  const date = new Date(Number(millis % CALENDAR_CYCLE_MILLIS));
  const year = BigInt(date.getUTCFullYear()) + (millis / CALENDAR_CYCLE_MILLIS) * 400n;
  return `${year > 9999n ? "+" : ""}${year}${date.toISOString().slice(4).replace(".000Z", "Z")}`;
}
