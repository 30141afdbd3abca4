// Proves what a node says of appends (log.md, Append).
import type { Header } from "../consensus.js";
import { check, QuorateError } from "../errors.js";
import { isPrivateLog, MAX_RECEIPT_ENTRIES, type LogEntry } from "../receipt/range.js";
import { TrimmedError, UnprovenAppendError } from "./errors.js";
import { appendsOf, type Claimed } from "./log-calls.js";
import { readPage } from "./log-read.js";
import { haveSameContent, haveSameName } from "./new-entry.js";
import type { Nodes } from "./nodes.js";
import { proveExecution, proveIndexOf, proveInTree, type Trust } from "./proving.js";
import { recencyCheck } from "./recency.js";

export interface ClaimedTransaction {
  txId: string;
  height: bigint;
  appends: Claimed[];
}

/** Nothing decrypts a transaction, so it proves no text of a private log. */
function areSame(log: string, a: Claimed, b: Claimed): boolean {
  const haveSameConditions = a.call.ifIndex === b.call.ifIndex && a.call.ifRevision === b.call.ifRevision;
  const haveSameResult = a.outcome === b.outcome && a.index === b.index;
  const mayHaveSameContent = isPrivateLog(log) || haveSameContent(a.call, b.call);
  return haveSameResult && haveSameConditions && haveSameName(a.call, b.call) && mayHaveSameContent;
}

/** Create it before the appends are sent, because the age of their blocks counts from then. */
export class AppendProof {
  readonly #requireRecent: (block: Pick<Header, "height" | "timeMillis">) => void;

  constructor(
    private readonly nodes: Nodes,
    private readonly log: string,
    private readonly trust: Trust,
    private readonly signal?: AbortSignal,
  ) {
    this.#requireRecent = recencyCheck(undefined, trust.maxAgeMillis);
  }

  /**
   * Proves the transactions of one answer. In the usual case, one receipt of a range does that.
   * @param after - the index that every new entry must follow
   * @throws `UnprovenAppendError`
   */
  async require(transactions: ClaimedTransaction[], member: string | undefined, after = 0n): Promise<void> {
    const appends = transactions.flatMap((transaction) => transaction.appends);
    const minHeight = transactions.at(-1)!.height;
    try {
      for (const { index } of appends.filter(({ outcome }) => outcome === "appended")) {
        check("claim", index > after, "the entries are not in the order in which they were sent");
        after = index;
      }
      const kept = await this.#proveEntries(
        appends.filter(({ outcome }) => outcome !== "unmet"),
        member,
        minHeight,
      );
      // Only a repetition can have another index than ifIndex, which the transaction must show.
      const isProven = (append: Claimed) =>
        kept.has(append) && (append.outcome === "conflict" || (append.call.ifIndex ?? append.index) === append.index);
      for (const transaction of transactions) {
        if (!transaction.appends.every(isProven)) await this.#proveResults(transaction);
      }
      for (const append of appends) {
        const isRefused = append.outcome === "conflict" || append.outcome === "unmet";
        if (isRefused && !kept.has(append)) await this.#proveRefusal(append, member, minHeight);
      }
    } catch (cause) {
      throw cause instanceof QuorateError ? new UnprovenAppendError(cause, member) : cause;
    }
  }

  /** Returns the appends whose entries are proven. Those of the others were provably deleted. */
  async #proveEntries(placed: Claimed[], member: string | undefined, minHeight: bigint): Promise<Set<Claimed>> {
    const { nodes, log, trust, signal } = this;
    const kept = new Set<Claimed>();
    let open = [...placed].sort((a, b) => Number(a.index - b.index));
    while (open.length > 0) {
      const first = open[0]!.index;
      const near = open.filter(({ index }) => index < first + BigInt(MAX_RECEIPT_ENTRIES));
      const options = { limit: Number(near.at(-1)!.index - first) + 1, verify: trust, minHeight, signal };
      let next: bigint;
      try {
        const { entries } = await readPage(nodes, log, { index: first - 1n }, options);
        check("claim", entries.length > 0, `${log} has no entry ${first}`);
        next = first + BigInt(entries.length);
        for (const append of near.filter(({ index }) => index < next)) {
          this.#requireEntry(entries[Number(append.index - first)]!, append, member);
          kept.add(append);
        }
      } catch (error) {
        if (!(error instanceof TrimmedError)) throw error;
        next = error.oldest;
      }
      open = open.filter(({ index }) => index >= next);
    }
    return kept;
  }

  /** In a conflict, the entry that has the id has other content. */
  #requireEntry(entry: LogEntry, { call, outcome }: Claimed, member: string | undefined): void {
    check("claim", !entry.sealed, `the node does not disclose entry ${entry.index} of ${this.log}`);
    const isNamedAlike = haveSameName(entry, call) && entry.member === (member ?? entry.member);
    const isRight = isNamedAlike && haveSameContent(entry, call) === (outcome !== "conflict");
    check("claim", isRight, `entry ${entry.index} of ${this.log} is not the one that was appended`);
  }

  /** The transaction may also have the calls of others (consistency.md, Shared transactions). */
  async #proveResults({ txId, height, appends }: ClaimedTransaction): Promise<void> {
    const { nodes, log, trust, signal } = this;
    await proveExecution(
      nodes,
      txId,
      { ...trust, minHeight: height, signal },
      (calls) => {
        let found = 0;
        for (const made of calls.flatMap((call) => appendsOf(log, call, call.result))) {
          if (found < appends.length && areSame(log, made, appends[found]!)) found++;
        }
        check("claim", found === appends.length, "the transaction has not made these appends with these results");
      },
      this.#requireRecent,
    );
  }

  /**
   * The transaction may be another member's. This one must have used the id at that index, or else not at all.
   * No receipt shows that for the ids of a log's tree.
   */
  async #proveRefusal({ call: { id }, outcome, index }: Claimed, member: string | undefined, minHeight: bigint) {
    const { nodes, log, trust, signal } = this;
    if (!id) return;
    check("claim", member, "the node that has refused the append names no member");
    const options = { ...trust, minHeight, signal };
    if (outcome === "conflict" && (await proveInTree(nodes, log, index, options))) return;
    const used = await proveIndexOf(nodes, { log, member, id }, options);
    const expected = outcome === "conflict" ? index : undefined;
    check("claim", used === expected, `the refusal does not match how ${member} has used the id`);
  }
}
