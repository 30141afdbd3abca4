import type { LogEntry } from "@quorate/client";
import { formatTime } from "#internal/approvals/text";
import { printable, quoted } from "#internal/quoted";
import { dataText, escaped } from "../bin/range.js";
import type { Row, Sheet } from "./messages.js";

const MAX_ROWS = 100;
const MAX_CHARACTERS = 200_000;

/** Collects proven entries in portions that a browser lays out at once. */
export class Sheets {
  count = 0;
  /** How many of the entries are encrypted. */
  sealed = 0;
  readonly #full: Sheet[] = [];
  #rows: string[] = [];
  #first = 0n;
  #characters = 0;

  add(entry: LogEntry): void {
    const row = JSON.stringify(rowOf(entry));
    if (this.#rows.length === 0) this.#first = entry.index;
    this.#rows.push(row);
    this.#characters += row.length;
    this.count++;
    if (entry.sealed) this.sealed++;
    if (this.#rows.length === MAX_ROWS || this.#characters >= MAX_CHARACTERS) this.#close();
  }

  all(): Sheet[] {
    if (this.#rows.length > 0) this.#close();
    return this.#full;
  }

  #close(): void {
    this.#full.push({ first: this.#first, rows: new Blob([`[${this.#rows.join()}]`]) });
    this.#rows = [];
    this.#characters = 0;
  }
}

function rowOf(entry: LogEntry): Row {
  const { index, timeMillis, member, id, entryKey, headers = [] } = entry;
  const labels = [
    ...(id === undefined ? [] : [`id ${quoted(id)}`]),
    ...(entryKey ? [`key ${escaped(entryKey)}`] : []),
    ...headers.map(({ name, value }) => `header ${quoted(name)}: ${escaped(value)}`),
  ];
  return { index: `${index}`, time: formatTime(timeMillis), member: printable(member), data: dataText(entry), labels };
}
