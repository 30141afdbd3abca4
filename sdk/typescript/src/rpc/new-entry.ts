// The entries that a caller wants appended (log.md, Version 3).
import { requireBigInt, requireIterable, requireText, requireType } from "../arguments.js";
import { bytesOf, equal, type Content } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { requireEntryKey, type LogEntry } from "../receipt/range.js";
import type { Params } from "./params.js";

/** Data, key and headers have at most 60 KiB together. A key and headers need version 3 of the module. */
export interface EntryContent {
  data: Content;
  /** 1 to 1,024 bytes by which readers can select the entry. */
  entryKey?: Content;
  /** Up to 64, each with a name of 1 to 256 bytes, which may repeat. */
  headers?: readonly { name: string; value: Content }[];
}

/** The member appends an entry at most once with an id, which has 1 to 256 bytes. By default the client chooses one. */
export type NewEntry = EntryContent & { id?: string };

/** An entry of a named producer. Its number is above all earlier ones, has at most 18 digits, and may leave some out. */
export type NumberedEntry = EntryContent & { sequence: bigint };

export type EntryName = Pick<LogEntry, "id" | "producer" | "sequence">;

type ContentBytes = Pick<LogEntry, "data" | "entryKey" | "headers">;

export type Checked = EntryName & ContentBytes & Required<Pick<ContentBytes, "headers">>;

export const MAX_ID_BYTES = 256;
const MAX_CONTENT_BYTES = 61_440;
const MAX_HEADERS = 64;
const NOTHING = new Uint8Array();

/** A copy, because the caller may reuse its buffer before the entry is sent and proven. */
const copyOf = (content: Content, what: string) => new Uint8Array(bytesOf(content, what));

/** @param of - says in a message which entry is meant */
export function checkContent({ data, entryKey, headers = [] }: EntryContent, of = ""): Checked {
  if (entryKey !== undefined) requireEntryKey(`the entryKey${of}`, entryKey);
  requireType(Array.isArray(headers), `the list of headers${of}`, headers, "an array of { name, value }");
  wellFormed(headers.length <= MAX_HEADERS, `the list of headers${of} must have at most ${MAX_HEADERS}`);
  const checked = {
    data: copyOf(data, `the data${of}`),
    entryKey: entryKey === undefined ? undefined : copyOf(entryKey, "the entryKey"),
    headers: headers.map((header) => {
      requireType(typeof header === "object" && header !== null, `a header${of}`, header, "{ name, value }");
      requireName(`the name of a header${of}`, header.name);
      return { name: header.name, value: copyOf(header.value, `the value of a header${of}`) };
    }),
  };
  let length = checked.data.length + (checked.entryKey?.length ?? 0);
  for (const { name, value } of checked.headers) length += bytesOf(name).length + value.length;
  wellFormed(
    length <= MAX_CONTENT_BYTES,
    `the data${of} must have at most ${MAX_CONTENT_BYTES} bytes, with any key and headers`,
  );
  return checked;
}

function requireName(what: string, name: string): void {
  requireText(what, name);
  const { length } = bytesOf(name);
  wellFormed(length >= 1 && length <= MAX_ID_BYTES, `${what} must have 1 to ${MAX_ID_BYTES} bytes`);
}

function checkEach<T extends EntryContent>(
  given: Iterable<T>,
  form: string,
  nameOf: (entry: T, place: string) => EntryName,
): Checked[] {
  requireIterable("entries", given, `an array of ${form}`);
  return Array.from(given, (entry, i) => {
    const place = `entries[${i}]`;
    requireType(typeof entry === "object" && entry !== null, place, entry, form);
    return Object.assign(checkContent(entry, ` of ${place}`), nameOf(entry, place));
  });
}

export function checkEntries(given: Iterable<NewEntry>): Checked[] {
  const ids = new Set<string>();
  return checkEach(given, "{ id, data }", ({ id }, place) => {
    if (id === undefined) return {};
    requireName(`the id of ${place}`, id);
    wellFormed(!ids.has(id), `${place} has the id of an earlier entry`);
    ids.add(id);
    return { id };
  });
}

export function checkNumbered(given: Iterable<NumberedEntry>, last: bigint): Checked[] {
  return checkEach(given, "{ sequence, data }", (entry, place) => {
    const { sequence } = entry;
    wellFormed(
      Reflect.get(entry, "id") === undefined,
      `${place} has an id, but a producer's entries have only numbers`,
    );
    requireBigInt(`the sequence of ${place}`, sequence);
    wellFormed(
      sequence > last && sequence < 10n ** 18n,
      `the sequence of ${place} must be above ${last}, with at most 18 digits`,
    );
    last = sequence;
    return { sequence };
  });
}

export function contentParams({ data, entryKey, headers }: Checked): Params {
  return {
    dataHex: data,
    entryKeyHex: entryKey,
    headers: headers.length > 0 ? headers.map(({ name, value }) => ({ name, valueHex: value })) : undefined,
  };
}

/** A lone surrogate of a caller's text is another character in the log. */
const areSameText = (a: string, b: string) => a === b || equal(bytesOf(a), bytesOf(b));

/** An entry of a temporary producer has its id too, whether it was appended by that or by its number. */
export function haveSameName(a: EntryName, b: EntryName): boolean {
  if (a.id || b.id) return areSameText(a.id ?? "", b.id ?? "");
  return a.producer === b.producer && a.sequence === b.sequence;
}

export function haveSameContent(a: ContentBytes, b: ContentBytes): boolean {
  const [ours, theirs] = [a.headers ?? [], b.headers ?? []];
  return (
    equal(a.data, b.data) &&
    equal(a.entryKey ?? NOTHING, b.entryKey ?? NOTHING) &&
    ours.length === theirs.length &&
    ours.every(({ name, value }, i) => areSameText(name, theirs[i]!.name) && equal(value, theirs[i]!.value))
  );
}
