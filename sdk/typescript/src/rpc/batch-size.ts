// How many entries one call of log.appendBatch carries (client-rules.md, Slow links).
import { bytesOf, MIB } from "../bytes.js";
import type { Checked } from "./new-entry.js";
import { lengthInJson } from "./params.js";

/** What fits into one transaction. */
const TRANSACTION = { entries: 256, bytes: 48 * 1024 };
const MAX_TRANSACTIONS = 16;
const MAX_CALLS = 4;
/** Room for the id that an entry may yet get from its producer, or for its number. */
const LONGEST_ID = "x".repeat(64);
/** The limit of a node, less room for the other parameters. */
const MAX_REQUEST_BYTES = MIB - 1024;

const HEADER_FRAMING = 8;

const jsonBytes = (text: string) => bytesOf(JSON.stringify(text)).length;

/** It doubles while calls are quick, so that one round trip carries many transactions. */
export class BatchSize {
  /** How many the calls under way may fill together. */
  #transactions = 1;

  constructor(
    private readonly log: string,
    private readonly timeoutMillis: number,
  ) {}

  /** How many calls of a producer may be under way. */
  get calls(): number {
    return Math.ceil(this.#transactions / MAX_TRANSACTIONS);
  }

  /**
   * Where the entries of the next call end, after at least one, and whether they may need several transactions.
   * @param isNumbered - whether they go without ids. Only then the node is sure to read base64.
   */
  take(entries: Checked[], first: number, isNumbered: boolean): { end: number; isLarge: boolean } {
    const transactions = Math.min(this.#transactions, MAX_TRANSACTIONS);
    const inJson = ({ length }: Uint8Array) => lengthInJson(length, !isNumbered);
    let [count, bytes, requestBytes, isLarge] = [0, 0, 0, false];
    for (const { id, data, entryKey, headers } of entries.slice(first, first + transactions * TRANSACTION.entries)) {
      const idBytes = isNumbered ? LONGEST_ID.length : jsonBytes(id ?? LONGEST_ID);
      bytes += (isNumbered ? 0 : this.log.length + idBytes) + data.length + (entryKey?.length ?? 0);
      requestBytes += '{"id":,"dataHex":""},'.length + idBytes + inJson(data);
      if (entryKey) requestBytes += ',"entryKeyHex":""'.length + inJson(entryKey);
      for (const { name, value } of headers) {
        const nameBytes = jsonBytes(name);
        bytes += HEADER_FRAMING + nameBytes + value.length;
        requestBytes += ',"headers":[{"name":,"valueHex":""}]'.length + nameBytes + inJson(value);
      }
      const isFull = bytes > transactions * TRANSACTION.bytes || requestBytes > MAX_REQUEST_BYTES;
      if (isFull && count > 0) break;
      count++;
      isLarge = count > TRANSACTION.entries || (count > 1 && bytes > TRANSACTION.bytes);
    }
    return { end: first + count, isLarge };
  }

  answeredInFull(millis: number): void {
    if (millis >= this.timeoutMillis / 4) return;
    this.#transactions = Math.min(2 * this.#transactions, MAX_CALLS * MAX_TRANSACTIONS);
  }

  halve(): void {
    this.#transactions = Math.ceil(this.#transactions / 2);
  }

  reset(): void {
    this.#transactions = 1;
  }
}
