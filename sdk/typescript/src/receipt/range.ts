// log.md, Entries and Receipts.
import { requireBigInt, requireObject, requireText } from "../arguments.js";
import { bytesOf, equal, hash, toHex, type Content } from "../bytes.js";
import { check, QuorateError, wellFormed } from "../errors.js";
import { EntrySchema, LogSchema, type Entry } from "../gen/quorate/log_pb.js";
import type { Content as PlainText } from "../gen/quorate/log_v3_pb.js";
import type { EntryClaim, Run } from "../gen/quorate/wire_pb.js";
import { positionText } from "../position.js";
import { tryDecodeCanonical } from "../protobuf.js";
import { openEnvelope } from "./envelope.js";
import type { Claim } from "./form.js";
import { listRoot } from "./merkle.js";

/** An entry of a log. */
export interface LogEntry {
  /** Its place in the log, from 1. */
  index: bigint;
  /** Of a private log, the plain text. **Reading it throws if the entry is `sealed`.** */
  data: Uint8Array;
  /**
   * Only an entry of a private log that was not decrypted has it. It holds what is stored: the ciphertext, and the tag of any key.
   * After a read, it is the node's word that the writer has appended something unreadable. Report such an entry, and go on.
   */
  sealed?: { data: Uint8Array; entryKey?: Uint8Array };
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
 * Asks for at most `limit` entries of the log `MEMBER/NAME`, `MEMBER/+NAME` or `@NAME`. A receipt has at most 8,192.
 * With `entryKey`, it asks for up to 1,000 entries with that key, and **nothing proves that none is left out**.
 */
export type RangeQuery = { log: string; fromIndex: bigint; limit: number; entryKey?: Content };

/** Without `fromIndex`, it asks for the oldest entries that the log has when the request arrives. */
export type OpenRangeQuery = Omit<RangeQuery, "fromIndex"> & { fromIndex?: bigint };

export const MAX_RECEIPT_ENTRIES = 8192;

export const EXPORT_LINE = bytesOf("quorate log export 1\n");

const FULL_NAME = /^(@[\w.-]|[\w.-]{1,64}\/(\+(?!$)|[\w.-]))[\w.-]{0,63}$/;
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

/** The check of the openings and the reading of the range both need every plain text. The keys are the openings. */
const opened = new WeakMap<Uint8Array, PlainText | undefined>();

function plainText(log: string, value: Uint8Array, opening: Uint8Array | undefined): PlainText | undefined {
  if (!opening?.length) return undefined;
  if (!opened.has(opening)) {
    const { entry } = readValue(value);
    opened.set(opening, entry && openEnvelope(log, entry, opening));
  }
  return opened.get(opening);
}

/** The name may be short. */
export function isPrivateLog(log: string): boolean {
  return /^([^/]*\/)?\+/.test(log);
}

/** Moves the ciphertext to `sealed`. `data` is not enumerable, so that the entry can still be printed and copied. */
export function sealedEntry({ data, entryKey, ...rest }: LogEntry): LogEntry {
  const problem = `entry ${rest.index} is not decrypted: check its property sealed before you read its data`;
  const get = (): never => {
    throw new QuorateError(problem);
  };
  return Object.defineProperty({ ...rest, sealed: { data, entryKey } }, "data", { get }) as LogEntry;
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
    "write the log as MEMBER/NAME or @NAME, where a name has 1 to 64 of A-Z a-z 0-9 . _ -, or as MEMBER/+NAME if it is private",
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

/** receipts.md, Several entries. The links must have been checked. */
export function checkOpenings({ entries, runs }: EntriesClaim): void {
  const log = entries[0]!.name;
  for (const { values, openings } of runs) {
    check("opening", openings.length === 0 || isPrivateLog(log), "it has openings, but the log is not private");
    for (const [i, opening] of openings.entries()) {
      const opens = opening.length === 0 || plainText(log, values[i]!, opening);
      check("opening", opens, "an opening does not open its entry");
    }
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
  const runs = last ? [{ values: [...claim.predecessors, last.value!], openings: [] }] : claim.runs;
  const entries = readEntries(log, runs, chainId);
  if (!entries || (last && last.name !== `${log}/${String(entries.at(-1)!.index).padStart(19, "0")}`)) return undefined;
  const previousHash = runs[0] ? readValue(runs[0].values[0]!).entry!.previousHash : head.hash;
  return { log, oldest: head.oldest, newest: head.newest, entries, chainId, previousHash };
}

function readEntries(log: string, runs: Pick<Run, "values" | "openings">[], chainId: string): LogEntry[] | undefined {
  const entries: LogEntry[] = [];
  const isPrivate = isPrivateLog(log);
  for (const { values, openings } of runs) {
    for (const [i, value] of values.entries()) {
      const { entry, hash } = readValue(value);
      const next = (entries.at(-1)?.index ?? 0n) + 1n;
      if (!entry || entry.height < 0n || entry.time < 0n) return undefined;
      if (i === 0 ? entry.index < next : entry.index !== next) return undefined;
      const plain = plainText(log, value, openings[i]);
      const read = logEntry(entry, plain ?? entry, hash, chainId);
      entries.push(isPrivate && !plain ? sealedEntry(read) : read);
    }
  }
  return entries;
}

function logEntry(entry: Entry, content: Entry | PlainText, hash: Uint8Array, chainId: string): LogEntry {
  const { data, entryKey, headers } = content;
  const { index, producer, sequence, id, member, key, height, time } = entry;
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
    // The key of a sealed entry is unknown.
    return entries.every(
      ({ index, entryKey, sealed }, i) =>
        index > (entries[i - 1]?.index ?? fromIndex - 1n) && (sealed || (entryKey && equal(entryKey, wanted))),
    );
  }
  return entries.length === 0 ? newest < fromIndex : entries.every(({ index }, i) => index === fromIndex + BigInt(i));
}
