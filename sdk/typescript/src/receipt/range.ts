// log.md, Entries and Receipts.
import { requireBigInt, requireObject, requireText } from "../arguments.js";
import { bytesOf, equal, hash } from "../bytes.js";
import { check, wellFormed } from "../errors.js";
import { EntrySchema, LogSchema, type Entry } from "../gen/quorate/log_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import { positionText } from "../position.js";
import { decodeCanonical, tryDecodeCanonical } from "../protobuf.js";
import type { Claim } from "./form.js";

/** An entry of a log. */
export interface LogEntry {
  /** Its place in the log, from 1. */
  index: bigint;
  data: Uint8Array;
  /** The id that it was appended with, if any. */
  id?: string;
  member: string;
  /** The address of the key that signed the append. */
  key: Uint8Array;
  height: bigint;
  timeMillis: bigint;
  /** The running hash over this entry and all before it. */
  hash: Uint8Array;
  /** `CHAIN:INDEX:HASH`, or `INDEX:HASH` if the chain is unknown. Store it, and resume with the option `after`. */
  position: string;
}

/** Consecutive entries of a log, which may be none. */
export interface LogRange {
  log: string;
  /** The lowest index that was not trimmed. */
  oldest: bigint;
  /** The index of the last append; 0 if there was none. */
  newest: bigint;
  entries: LogEntry[];
  /** In hex. */
  chainId: string;
  /** The running hash before the first entry or, if there is none, that of `newest`. An unverified read may lack it. */
  previousHash?: Uint8Array;
}

/** Asks for at most `limit` entries of the log `MEMBER/NAME` or `@NAME`. A receipt has at most 8,192. */
export type RangeQuery = { log: string; fromIndex: bigint; limit: number };

/** Without `fromIndex`, it asks for the oldest entries that the log has when the request arrives. */
export type OpenRangeQuery = Omit<RangeQuery, "fromIndex"> & { fromIndex?: bigint };

export const MAX_RECEIPT_ENTRIES = 8192;

export const EXPORT_LINE = bytesOf("quorate log export 1\n");

const FULL_NAME = /^(@|[\w.-]{1,64}\/)[\w.-]{1,64}$/;
const ENTRIES = "log/entries";

const ENTRY_DOMAIN = bytesOf("quorate.log.entry.v1");

const runningHash = (entry: Uint8Array) => hash(ENTRY_DOMAIN, entry);

/** The check of the links and the reading of the range both need every entry, and decoding is most of their work. */
const decoded = new WeakMap<Uint8Array, Entry | undefined>();

function decodeEntry(bytes?: Uint8Array): Entry | undefined {
  if (bytes && !decoded.has(bytes)) decoded.set(bytes, tryDecodeCanonical(EntrySchema, bytes));
  return bytes && decoded.get(bytes);
}

/** A node would complete a short name with its own member, and so choose the log. */
export function requireLogName(log: string): void {
  requireText("the log", log);
  wellFormed(
    FULL_NAME.test(log),
    "write the log as MEMBER/NAME or @NAME, where a name has 1 to 64 of A-Z a-z 0-9 . _ -",
  );
}

export function requireRangeQuery(query: OpenRangeQuery): void {
  requireObject("the query", query);
  const { log, fromIndex = 1n, limit } = query;
  requireLogName(log);
  requireBigInt("fromIndex", fromIndex);
  wellFormed(fromIndex >= 1n, "fromIndex must be at least 1");
  wellFormed(Number.isInteger(limit) && limit >= 1, "limit must be a whole number of at least 1");
}

/** receipts.md, Several entries. */
export function checkLinks(predecessors: Uint8Array[], last: EntryClaim): void {
  for (const [i, earlier] of predecessors.entries()) {
    const later = last.kind === ENTRIES && decodeEntry(predecessors[i + 1] ?? last.value);
    const isLinked = later && equal(later.previousHash, runningHash(earlier));
    check("links", isLinked, "the hashes do not link the entries: one was changed, left out or moved");
  }
}

/** Reads a verified claim, if it is a range. */
export function readRange(claim: Claim, chainId: string): LogRange | undefined {
  if (claim.kind !== "entries" || claim.entries.length > 2) return undefined;
  const [row, last] = claim.entries;
  if (row?.kind !== "log/logs" || !FULL_NAME.test(row.name)) return undefined;
  const log = row.name;
  const absent = { oldest: 1n, newest: 0n, hash: hash("quorate.log.name.v1", log) };
  const head = row.value ? tryDecodeCanonical(LogSchema, row.value) : absent;
  const entries = last ? readEntries(log, chainId, claim.predecessors, last) : [];
  if (!head || !entries) return undefined;
  const previousHash = last
    ? decodeCanonical(EntrySchema, claim.predecessors[0] ?? last.value!).previousHash
    : head.hash;
  return { log, oldest: head.oldest, newest: head.newest, entries, chainId, previousHash };
}

function readEntries(
  log: string,
  chainId: string,
  predecessors: Uint8Array[],
  last: EntryClaim,
): LogEntry[] | undefined {
  if (last.kind !== ENTRIES || !last.value) return undefined;
  const entries: LogEntry[] = [];
  for (const encoded of [...predecessors, last.value]) {
    const entry = decodeEntry(encoded);
    if (!entry || entry.index < 1n || entry.height < 0n || entry.time < 0n) return undefined;
    const { index, data, id, member, key, height, time } = entry;
    const hash = runningHash(encoded);
    entries.push({
      index,
      data,
      id: id || undefined,
      member,
      key,
      height,
      timeMillis: time,
      hash,
      position: positionText({ chainId, index, hash }),
    });
  }
  const key = `${log}/${String(entries.at(-1)!.index).padStart(19, "0")}`;
  return last.name === key && areConsecutive(entries, entries[0]!.index) ? entries : undefined;
}

function areConsecutive(entries: LogEntry[], from: bigint): boolean {
  return entries.every(({ index }, i) => index === from + BigInt(i));
}

/** Whether a range is the one that was asked for. It may be empty only if the log ends before `fromIndex`. */
export function answers({ log, oldest, newest, entries }: LogRange, query: OpenRangeQuery): boolean {
  const { fromIndex = oldest } = query;
  if (log !== query.log || entries.length > query.limit) return false;
  return entries.length === 0 ? newest < fromIndex : areConsecutive(entries, fromIndex);
}
