// The entries of a log, as lines and JSON members.
import { toHex, type JsonObject, type LogEntry, type LogRange } from "@quorate/client";
import { formatTime } from "#internal/approvals/text";
import { bytesOf, equal } from "#internal/bytes";
import { printable, quoted } from "#internal/quoted";

export function rangeText({ log, newest, entries }: LogRange): string {
  const name = `log ${quoted(log)}`;
  if (entries.length === 0) return `${name} has ${newest === 0n ? "no entries" : `no entry after ${newest}`}`;
  const [first, last] = [entries[0]!.index, entries.at(-1)!.index];
  return `${first === last ? `entry ${first}` : `entries ${first} to ${last}`} of ${name}, whose newest entry is ${newest}`;
}

export function rangeReport(range: LogRange): { lines: string[]; json: JsonObject } {
  return { lines: range.entries.map(entryRow), json: { ...range, entries: range.entries.map(entryJson) } };
}

function entryRow({ index, timeMillis, member, data }: LogEntry): string {
  return `${String(index).padStart(6)}  ${formatTime(timeMillis).padEnd(24)}  ${member.padEnd(12)} ${escaped(data)}`;
}

/** Printable text as it is, other text as a JSON string, and anything else in hexadecimal after `0x`. */
function escaped(data: Uint8Array): string {
  const text = textOf(data);
  if (text === undefined) return `0x${toHex(data)}`;
  return /^("|0x)/.test(text) || printable(text) !== text ? quoted(text) : text;
}

function entryJson({ index, data, id, member, key, height, timeMillis, hash }: LogEntry): JsonObject {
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
  };
}

function textOf(data: Uint8Array): string | undefined {
  const text = Buffer.from(data).toString();
  return equal(bytesOf(text), data) ? text : undefined;
}
