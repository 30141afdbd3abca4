// approvals.md, Openings.
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { requireText } from "../arguments.js";
import { equal, hash, toHex, type Content } from "../bytes.js";
import { wellFormed } from "../errors.js";
import {
  AttemptIdSchema,
  NameSchema,
  OpeningSchema,
  RequestSchema,
  type Name,
  type Opening,
  type Request,
  type Version,
} from "../gen/quorate/approvals_pb.js";
import { encode, requireFieldTypes } from "../protobuf.js";
import { checkLine, checkName, checkPolicyName, MAX_PERSON_LENGTH } from "./text.js";
import { MAX_DOCUMENT_BYTES, readVersion } from "./version.js";

/** 9999-12-31T23:59:59Z, the last time that a statement can show with a year of four digits. */
export const MAX_TIME = 253_402_300_799_000n;
const MAX_SUBJECTS = 256;

/** A file, image or other artifact. Its name is a relative path. */
export interface Subject {
  readonly name: string;
  readonly sha256: Uint8Array;
}

/** The subject of a file with this name and content. */
export function subjectOf(name: string, content: Content): Subject {
  requireText("the name of a subject", name);
  return { name, sha256: hash(content) };
}

/** A caller's opening as a message, if it is well-formed. */
export function readOpening(given: MessageInitShape<typeof OpeningSchema>): Opening {
  requireFieldTypes(OpeningSchema, given);
  const opening = create(OpeningSchema, given);
  const { name, number } = idOf(opening);
  const { version, signer, deadline, description, link, kind } = opening;
  checkPolicyName(name.policy);
  checkName("a request or amendment", name.name, 128);
  wellFormed(number >= 1, "attempts are numbered from 1");
  wellFormed(version.length === 32, "the hash of a version must have 32 bytes");
  checkName("a signer", signer, MAX_PERSON_LENGTH);
  checkTime("a deadline", deadline);
  const remedy = "shorten it, and give the address of the full text as the link";
  checkLine("a description", description.replaceAll("\n", " "), 2048, remedy);
  wellFormed(
    link === "" || (link.length <= 512 && /^https?:\/\/[!-~]+$/.test(link)),
    "a link must begin with https:// or http://, and have at most 512 ASCII characters and no spaces",
  );
  if (name.amendment) {
    wellFormed(kind.case === "nextVersion", "an amendment must carry the next version");
    const { policy, previous } = readVersion(kind.value).message;
    wellFormed(
      policy === name.policy && equal(previous, version),
      "the next version must name the policy and the version that it amends",
    );
  } else {
    wellFormed(kind.case === "request", "an opening that is no amendment must carry a request");
    checkRequest(kind.value, deadline);
  }
  return opening;
}

function checkRequest(request: Request, deadline: bigint): void {
  const { subjects, validUntil } = request;
  wellFormed(
    subjects.length <= MAX_SUBJECTS && encode(RequestSchema, request).length <= MAX_DOCUMENT_BYTES,
    `a request may have at most ${MAX_SUBJECTS} subjects within 48 KiB`,
  );
  subjects.forEach(checkSubject);
  wellFormed(
    subjects.every(({ name }, i) => i === 0 || subjects[i - 1]!.name < name),
    "subjects must have different names, in ascending order",
  );
  if (validUntil !== undefined) {
    checkTime("the end of a validity", validUntil);
    wellFormed(deadline <= validUntil, "the validity must not end before the deadline");
  }
}

export function checkSubject({ name, sha256 }: Subject): void {
  checkName("a subject", name, 255);
  wellFormed(
    !name.includes("\\") && name.split("/").every((part) => !["", ".", ".."].includes(part)),
    "the name of a subject must be a relative path without '.', '..', empty parts or backslashes",
  );
  wellFormed(sha256.length === 32, "the digest of a subject must have 32 bytes");
}

function checkTime(what: string, millis: bigint): void {
  wellFormed(
    millis > 0n && millis <= MAX_TIME && millis % 1000n === 0n,
    `${what} must be a whole second before the year 10000`,
  );
}

/** The hash by which statements name an opening, in hex. */
export function openingHash(opening: Opening): string {
  return toHex(hash("quorate.opening.v1", encode(OpeningSchema, opening)));
}

export function idOf({ id = create(AttemptIdSchema) }: Pick<Opening, "id">): { name: Name; number: number } {
  return { name: id.name ?? create(NameSchema), number: id.number };
}

/** An amendment counts as a request without fields. */
export function requestOf({ kind }: Opening): Request {
  return kind.case === "request" ? kind.value : create(RequestSchema);
}

export function nextVersionOf({ kind }: Opening): Version | undefined {
  return kind.case === "nextVersion" ? kind.value : undefined;
}
