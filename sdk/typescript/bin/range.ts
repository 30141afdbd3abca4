// The entries of a log: those that are demanded, and as lines and JSON members.
import { toHex, type JsonObject, type LogEntry, type LogExport, type LogRange } from "@quorate/client";
import { formatTime } from "#internal/approvals/text";
import { bytesOf, equal } from "#internal/bytes";
import { check } from "#internal/errors";
import { printable, quoted } from "#internal/quoted";

const utf8 = new TextDecoder("utf-8", { ignoreBOM: true });

/** The options --log, --from and --to. */
export interface RangeDemand {
  log: string;
  from?: bigint;
  to?: bigint;
}

export function checkDemand(
  { log, from, to }: RangeDemand,
  range: LogRange | undefined,
  expectsAbsence: boolean,
): void {
  check("claim", range, "the receipt is genuine, but it is not about a log");
  check("claim", range.log === log, `the receipt is genuine, but it is of the log ${range.log}, and not of ${log}`);
  if (expectsAbsence) {
    // Anybody can drop the entries of a receipt, so only the end of the log shows that one is absent.
    const index = from ?? to ?? 1n;
    const problem = `the log does not end before entry ${index}: its newest is ${range.newest}`;
    check("claim", range.entries.length > 0 || range.newest < index, `the receipt is genuine, but ${problem}`);
    return;
  }
  for (const wanted of [from, to]) {
    const isMet = wanted === undefined || range.entries.some(({ index }) => index === wanted);
    check("claim", isMet, `the receipt is genuine, but it lacks entry ${wanted}: it proves ${provenPart(range)}`);
  }
}

function provenPart(range: LogRange): string {
  return `${range.entries.length === 0 ? "that " : ""}${rangeText(range)}`;
}

export function rangeText({ log, newest, entries }: LogRange): string {
  const name = `log ${quoted(log)}`;
  if (entries.length === 0) return `${name} has ${newest === 0n ? "no entries" : `no entry after ${newest}`}`;
  const [first, last] = [entries[0]!.index, entries.at(-1)!.index];
  const some = last - first < entries.length ? "" : `${entries.length} of the `;
  return `${first === last ? `entry ${first}` : `${some}entries ${first} to ${last}`} of ${name}, whose newest entry is ${newest}`;
}

/** Also refuses an exported log that lacks a demanded entry. */
export function exportText({ log, first, last, oldest }: LogExport, demand?: RangeDemand): string {
  const entries = last < first ? "no entries" : `entries ${first} to ${last}`;
  for (const wanted of [demand?.from, demand?.to]) {
    const isMet = wanted === undefined || (first <= wanted && wanted <= last);
    check("claim", isMet, `the file is genuine, but it lacks entry ${wanted}: it has ${entries}`);
  }
  return `${entries} of log ${quoted(log)}${first > 1n && first === oldest ? ", whose earlier entries were deleted" : ""}`;
}

export function rangeReport({ log, oldest, newest, entries }: LogRange): { lines: string[]; json: JsonObject } {
  return { lines: entries.map(entryRow), json: { log, oldest, newest, entries: entries.map(entryJson) } };
}

export function entryRow(entry: LogEntry): string {
  const { index, timeMillis, member } = entry;
  return `${String(index).padStart(6)}  ${formatTime(timeMillis).padEnd(24)}  ${member.padEnd(12)} ${dataText(entry)}`;
}

export function dataText(entry: LogEntry): string {
  return entry.sealed ? `0x... (encrypted, ${entry.sealed.data.length} bytes)` : escaped(entry.data);
}

/** Printable text as it is, other text as a JSON string, and anything else in hexadecimal after `0x`. */
export function escaped(data: Uint8Array): string {
  const text = textOf(data);
  if (text === undefined) return `0x${toHex(data)}`;
  return /^("|0x)/.test(text) || printable(text) !== text ? quoted(text) : text;
}

export function entryJson(entry: LogEntry): JsonObject {
  const { index, id, member, key, height, timeMillis, hash, headers, producer, sequence, sealed } = entry;
  const { data, entryKey } = sealed ?? entry;
  return {
    index,
    data: textOf(data),
    dataHex: toHex(data),
    id,
    member,
    key: toHex(key),
    height,
    timeMillis,
    hash: toHex(hash),
    entryKey: entryKey && textOf(entryKey),
    entryKeyHex: entryKey && toHex(entryKey),
    headers: headers?.map(({ name, value }) => ({ name, value: textOf(value), valueHex: toHex(value) })),
    producer,
    sequence,
    sealed: sealed && true,
  };
}

function textOf(data: Uint8Array): string | undefined {
  const text = utf8.decode(data);
  return equal(bytesOf(text), data) ? text : undefined;
}
