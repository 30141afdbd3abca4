// How many entries one call of log.appendBatch carries (consistency.md, Slow links).
import { bytesOf, MIB } from "../bytes.js";

/** What fits into one transaction. */
const TRANSACTION = { entries: 256, bytes: 48 * 1024 };
const MAX_TRANSACTIONS = 16;
/** The limit of a node, less room for the other parameters. */
const MAX_REQUEST_BYTES = MIB - 1024;

/** It doubles while calls are quick, so that one round trip carries many transactions. */
export class BatchSize {
  #transactions = 1;

  constructor(
    private readonly log: string,
    private readonly timeoutMillis: number,
  ) {}

  /** The entries of the next call, at least one, and whether they may need several transactions. */
  take<T extends { id: string; data: Uint8Array }>(entries: T[], first: number): { batch: T[]; isLarge: boolean } {
    const batch: T[] = [];
    let [bytes, requestBytes, isLarge] = [0, 0, false];
    for (const entry of entries.slice(first, first + this.#transactions * TRANSACTION.entries)) {
      const idBytes = bytesOf(JSON.stringify(entry.id)).length;
      bytes += this.log.length + idBytes + entry.data.length;
      requestBytes += '{"id":,"dataHex":""},'.length + idBytes + 2 * entry.data.length;
      const isFull = bytes > this.#transactions * TRANSACTION.bytes || requestBytes > MAX_REQUEST_BYTES;
      if (isFull && batch.length > 0) break;
      batch.push(entry);
      isLarge = batch.length > TRANSACTION.entries || (batch.length > 1 && bytes > TRANSACTION.bytes);
    }
    return { batch, isLarge };
  }

  answeredInFull(millis: number): void {
    if (millis < this.timeoutMillis / 4) this.#transactions = Math.min(2 * this.#transactions, MAX_TRANSACTIONS);
  }

  reset(): void {
    this.#transactions = 1;
  }
}
