// approvals.md, Plain text, Requests and Statements.
import { requireBytes, requireText } from "../arguments.js";
import { bytesOf, hash, toHex, type Content } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { RequestSchema } from "../gen/quorate/quorum_pb.js";
import { encode } from "../protobuf.js";

/** Something that a request asks to approve. The name of a file has no directories. */
export interface Subject {
  readonly name: string;
  readonly sha256: Uint8Array;
}

/** What a signed decision asks its electors to approve. Description and link are the opener's words. */
export interface Request {
  readonly description?: string;
  readonly link?: string;
  /** If there are any, a vote is `approve` or `reject`. */
  readonly subjects?: readonly Subject[];
  /** The time from which on the approval is no longer valid, in milliseconds. It is a whole second. */
  readonly validUntil?: bigint;
}

/** The parts of the text that an approver signs. */
export interface Statement {
  /** In hex. Take it from your own genesis file. */
  readonly chainId: string;
  readonly topic: string;
  readonly request: Request;
  /** The full name of the approver's instance. */
  readonly voter: string;
  /** What the vote is for. A statement without a value withdraws the vote. */
  readonly value?: string;
  readonly comment?: string;
}

export const FULL_NAME = /^[\w.-]{1,64}\/[\w.-]{1,64}$/;
const NOT_PLAIN =
  /[\0-\x1f\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\u{e0000}-\u{e007f}\p{Cs}]/u;
const MAX_VALID_UNTIL = 253_402_300_799_000n;
/** 400 years, after which the calendar repeats. */
const CALENDAR_CYCLE_MILLIS = 146_097n * 86_400_000n;

/** The subject of a file with this name and content. */
export function subjectOf(name: string, content: Content): Subject {
  return { name, sha256: hash(content) };
}

function checkLine(what: string, text: string, minBytes: number, maxBytes: number): void {
  requireText(what, text);
  const { length } = bytesOf(text);
  wellFormed(length >= minBytes && length <= maxBytes, `${what} has ${minBytes} to ${maxBytes} bytes, not ${length}`);
  wellFormed(!NOT_PLAIN.test(text), `${what} may not contain control, bidirectional or invisible characters`);
}

export const checkTopic = (topic: string) => checkLine("the topic of a signed decision", topic, 1, 512);
export const checkValue = (value: string) => checkLine("the value of a signed vote", value, 1, 256);
export const checkComment = (comment: string) => checkLine("a comment", comment, 0, 256);
export const checkName = (name: string) =>
  wellFormed(FULL_NAME.test(name), "an instance needs a full name, such as acme/ann");

export function checkSubject({ name, sha256 }: Subject): void {
  checkLine("the name of a subject", name, 1, 255);
  wellFormed(!name.startsWith(" ") && !name.endsWith(" "), "the name of a subject may not begin or end with a space");
  requireBytes("the digest of a subject", sha256);
  wellFormed(sha256.length === 32, "the digest of a subject has 32 bytes");
}

/** Checks a request, and returns the fields of its message. */
export function requestFields({ description = "", link = "", subjects = [], validUntil }: Request) {
  checkLine("a description", description.replaceAll("\n", " "), 0, 2048);
  wellFormed(
    link === "" || (link.length <= 512 && /^https?:\/\/[!-~]+$/.test(link)),
    "a link begins with https:// or http://, and has at most 512 ASCII characters and no spaces",
  );
  wellFormed(subjects.length <= 16, `a request has at most 16 subjects, not ${subjects.length}`);
  subjects.forEach(checkSubject);
  wellFormed(new Set(subjects.map(({ name }) => name)).size === subjects.length, "two subjects have the same name");
  wellFormed(
    validUntil === undefined || (validUntil >= 0n && validUntil <= MAX_VALID_UNTIL && validUntil % 1000n === 0n),
    "the end of a validity is a whole second before the year 10000",
  );
  return { description, link, subjects: subjects.map(({ name, sha256 }) => ({ name, sha256 })), validUntil };
}

/**
 * The hash by which statements name a request.
 * @throws `FormatError` if the request is malformed
 */
export function requestHash(request: Request): Uint8Array {
  return hash("quorate.request.v1", encode(RequestSchema, requestFields(request)));
}

/**
 * The text to show to the approver, and to sign with `ssh-keygen -Y sign -n quorate-vote`.
 * @throws `FormatError` if a part is malformed
 */
export function statementText({ chainId, topic, request, voter, value, comment = "" }: Statement): string {
  wellFormed(/^[0-9a-f]{64}$/.test(chainId), "a chain id has 64 hex digits in lower case");
  checkTopic(topic);
  checkName(voter);
  if (value !== undefined) checkValue(value);
  checkComment(comment);
  const lines = [
    value === undefined ? "quorate-withdrawal-v1" : "quorate-vote-v1",
    `chain: ${chainId}`,
    `decision: ${topic}`,
    `request: ${toHex(requestHash(request))}`,
    ...(request.subjects ?? []).map(({ name, sha256 }) => `subject: sha256:${toHex(sha256)} ${name}`),
    ...(request.validUntil === undefined ? [] : [`valid-until: ${formatTime(request.validUntil)}`]),
    `voter: ${voter}`,
    ...(value === undefined ? [] : [`value: ${value}`]),
    ...(comment === "" ? [] : [`comment: ${comment}`]),
  ];
  return lines.map((line) => `${line}\n`).join("");
}

/** A block time as in `2027-03-01T00:00:00Z`. A forged one may be later than any `Date`. */
export function formatTime(millis: bigint): string {
  const date = new Date(Number(millis % CALENDAR_CYCLE_MILLIS));
  const year = BigInt(date.getUTCFullYear()) + (millis / CALENDAR_CYCLE_MILLIS) * 400n;
  return `${year > 9999n ? "+" : ""}${year}${date.toISOString().slice(4).replace(".000Z", "Z")}`;
}
