// log.md, Entries and Receipts.
import { requireBigInt, requireObject, requireText } from "../arguments.js";
import { bytesOf, equal, hash, toHex, type Content } from "../bytes.js";
import { check, wellFormed } from "../errors.js";
import { EntrySchema, LogSchema, type Entry } from "../gen/quorate/log_pb.js";
import type { EntryClaim, Run } from "../gen/quorate/wire_pb.js";
import { positionText } from "../position.js";
import { tryDecodeCanonical } from "../protobuf.js";
import type { Claim } from "./form.js";
import { listRoot } from "./merkle.js";

/** An entry of a log. */
export interface LogEntry {
  /** Its place in the log, from 1. */
  index: bigint;
  data: Uint8Array;
  /** The key by which readers can select it, if any. */
  entryKey?: Uint8Array;
  /** Its headers in their order, if it has any. */
  headers?: { name: string; value: Uint8Array }[];
  /** The producer that has numbered it, if any. */
  producer?: string;
  /** The number that the producer has given it. */
  sequence?: bigint;
  /** The id that it was appended with, if any. That of a temporary producer's entry is `PRODUCER-N`. */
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

/** Consecutive entries of a log, or those with one key. There may be none. */
export interface LogRange {
  log: string;
  /** The lowest index that was not trimmed. */
  oldest: bigint;
  /** The index of the last append; 0 if there was none. */
  newest: bigint;
  entries: LogEntry[];
  /** In hex. */
  chainId: string;
  /** The running hash before the first entry or, if there is none, that of `newest`. An unverified read may lack it, and a read by key does. */
  previousHash?: Uint8Array;
}

/**
 * Asks for at most `limit` entries of the log `MEMBER/NAME` or `@NAME`. A receipt has at most 8,192. With `entryKey`, it
 * asks for up to 1,000 entries with that key, and **nothing proves that none is left out**.
 */
export type RangeQuery = { log: string; fromIndex: bigint; limit: number; entryKey?: Content };

/** Without `fromIndex`, it asks for the oldest entries that the log has when the request arrives. */
export type OpenRangeQuery = Omit<RangeQuery, "fromIndex"> & { fromIndex?: bigint };

export const MAX_RECEIPT_ENTRIES = 8192;

export const EXPORT_LINE = bytesOf("quorate log export 1\n");

const FULL_NAME = /^(@|[\w.-]{1,64}\/)[\w.-]{1,64}$/;
const LOGS = "log/logs";
const ENTRIES = "log/entries";

const ENTRY_DOMAIN = bytesOf("quorate.log.entry.v1");

type EntriesClaim = Extract<Claim, { kind: "entries" }>;

/** The check of the links and the reading of the range both need every entry, and this is most of their work. */
const known = new WeakMap<Uint8Array, { entry?: Entry; hash: Uint8Array }>();

/** The entry, if the value is a canonical one, and the running hash. */
function readValue(bytes: Uint8Array): { entry?: Entry; hash: Uint8Array } {
  let value = known.get(bytes);
  if (!value) {
    value = { entry: tryDecodeCanonical(EntrySchema, bytes), hash: hash(ENTRY_DOMAIN, bytes) };
    known.set(bytes, value);
  }
  return value;
}

/** The id of a numbered entry, if its producer is a temporary one (log.md, Temporary producers). */
export function idOfNumber(producer: string, sequence: bigint): string | undefined {
  return producer.startsWith("auto:") ? `${producer}-${sequence}` : undefined;
}

export function requireEntryKey(what: string, key: Content): void {
  const { length } = bytesOf(key, what);
  wellFormed(length >= 1 && length <= 1024, `${what} must have 1 to 1024 bytes`);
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
  const { log, fromIndex = 1n, limit, entryKey } = query;
  if (entryKey !== undefined) requireEntryKey("entryKey", entryKey);
  requireLogName(log);
  requireBigInt("fromIndex", fromIndex);
  wellFormed(fromIndex >= 1n, "fromIndex must be at least 1");
  wellFormed(Number.isInteger(limit) && limit >= 1, "limit must be a whole number of at least 1");
}

/** receipts.md, Several entries. */
export function checkLinks({ entries, predecessors, runs }: EntriesClaim): void {
  if (predecessors.length > 0) {
    const { kind, value } = entries.at(-1)!;
    check("links", kind === ENTRIES && value, UNLINKED);
    checkChain([...predecessors, value]);
  }
  if (runs.length > 0) checkRuns(runs, entries[0]!);
}

const UNLINKED = "the hashes do not link the entries: one was changed, left out or moved";

function checkChain(values: Uint8Array[]): void {
  for (let i = 1; i < values.length; i++) {
    const later = readValue(values[i]!).entry;
    check("links", later && equal(later.previousHash, readValue(values[i - 1]!).hash), UNLINKED);
  }
}

function checkRuns(runs: Run[], row: EntryClaim): void {
  const head = row.kind === LOGS ? tryDecodeCanonical(LogSchema, row.value) : undefined;
  check("links", head?.tree && head.tree.first >= 1n, "the entries come without the tree of a log");
  const { first, root } = head.tree;
  for (const { values, siblings } of runs) {
    checkChain(values);
    const { entry, hash } = readValue(values.at(-1)!);
    const reached =
      entry && entry.index >= first && listRoot(hash, entry.index - first, head.newest + 1n - first, siblings);
    check("links", reached === toHex(root), "an entry is not in the log's tree");
  }
}

/** Reads a verified claim, if it is a range. */
export function readRange(claim: Claim, chainId: string): LogRange | undefined {
  return claim.kind === "entries" && claim.runs.length > 1 ? undefined : readSelection(claim, chainId);
}

/** Reads a verified claim, if it is a selection. Its entries are in their order, but may have gaps. */
export function readSelection(claim: Claim, chainId: string): LogRange | undefined {
  if (claim.kind !== "entries" || claim.entries.length > (claim.runs.length > 0 ? 1 : 2)) return undefined;
  const [row, last] = claim.entries;
  if (row?.kind !== LOGS || !FULL_NAME.test(row.name)) return undefined;
  const log = row.name;
  const absent = { oldest: 1n, newest: 0n, hash: hash("quorate.log.name.v1", log) };
  const head = row.value ? tryDecodeCanonical(LogSchema, row.value) : absent;
  if (!head || (last && (last.kind !== ENTRIES || !last.value))) return undefined;
  const runs = last ? [[...claim.predecessors, last.value!]] : claim.runs.map(({ values }) => values);
  const entries = readEntries(runs, chainId);
  if (!entries || (last && last.name !== `${log}/${String(entries.at(-1)!.index).padStart(19, "0")}`)) return undefined;
  const previousHash = runs[0] ? readValue(runs[0][0]!).entry!.previousHash : head.hash;
  return { log, oldest: head.oldest, newest: head.newest, entries, chainId, previousHash };
}

function readEntries(runs: Uint8Array[][], chainId: string): LogEntry[] | undefined {
  const entries: LogEntry[] = [];
  for (const values of runs) {
    for (const [i, value] of values.entries()) {
      const { entry, hash } = readValue(value);
      const next = (entries.at(-1)?.index ?? 0n) + 1n;
      if (!entry || entry.height < 0n || entry.time < 0n) return undefined;
      if (i === 0 ? entry.index < next : entry.index !== next) return undefined;
      entries.push(logEntry(entry, hash, chainId));
    }
  }
  return entries;
}

function logEntry(entry: Entry, hash: Uint8Array, chainId: string): LogEntry {
  const { index, data, entryKey, headers, producer, sequence, id, member, key, height, time } = entry;
  return {
    index,
    data,
    entryKey: entryKey.length > 0 ? entryKey : undefined,
    headers: headers.length > 0 ? headers.map(({ name, value }) => ({ name, value })) : undefined,
    producer: producer || undefined,
    sequence: producer ? sequence : undefined,
    id: id || idOfNumber(producer, sequence),
    member,
    key,
    height,
    timeMillis: time,
    hash,
    position: positionText({ chainId, index, hash }),
  };
}

/** Whether these are the entries that were asked for. Without a key, there may be none only if the log ends before `fromIndex`. */
export function answers({ log, oldest, newest, entries }: LogRange, query: OpenRangeQuery): boolean {
  const { fromIndex = oldest } = query;
  if (log !== query.log || entries.length > query.limit) return false;
  if (query.entryKey !== undefined) {
    const wanted = bytesOf(query.entryKey);
    return entries.every(
      ({ index, entryKey }, i) =>
        index > (entries[i - 1]?.index ?? fromIndex - 1n) && entryKey && equal(entryKey, wanted),
    );
  }
  return entries.length === 0 ? newest < fromIndex : entries.every(({ index }, i) => index === fromIndex + BigInt(i));
}
