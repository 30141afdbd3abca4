// Appends that a node signs.
import { requireIterable, requireText, requireType } from "../arguments.js";
import { bytesOf, toHex, type Content } from "../bytes.js";
import { messageOf, QuorateError, ReceiptRefusedError, wellFormed } from "../errors.js";
import { requireLogName } from "../receipt/range.js";
import { boolean, list, map, oneOf, openObject, optional, text, uint31, uint63, withDefault } from "../shape.js";
import { BatchSize } from "./batch-size.js";
import { checkOptions } from "./check-options.js";
import { RequestError, TransportError } from "./errors.js";
import { withFailover, withMember } from "./failover.js";
import { AppendProof, type Claimed, type ClaimedTransaction } from "./log-proof.js";
import { appended, type Appended } from "./logs.js";
import type { Nodes } from "./nodes.js";
import type { AppendAllOptions, AppendOptions } from "./options.js";
import { trustOf } from "./proving.js";

/** An entry with up to 60 KiB of data, and an id of 1 to 64 bytes with which the member appends it at most once. */
export type NewEntry = { id: string; data: Content };

/**
 * What has become of one entry. It is known to be in the log exactly if there is an `index`, which is proven if the
 * call was verified.
 *
 * - `repeated`: an earlier call or attempt had appended it.
 * - `conflict`: the member has used the id for other data.
 * - `unknown`: it may be in the log, or may still be appended.
 * - `not appended`: this call has not appended it, and will not.
 */
export interface AppendOutcome {
  id: string;
  status: "appended" | "repeated" | "conflict" | "unknown" | "not appended";
  index?: bigint;
  /** It is true if this entry has created the log, which a misspelt name does. */
  created?: boolean;
}

/**
 * `Client.appendAll` has stopped at a conflict, or because of `cause`. To resume, pass the same entries again, or those
 * without an index, together with `member`. After a conflict, first give that entry another id, or leave it out.
 */
export class IncompleteAppendError extends QuorateError {
  override name = "IncompleteAppendError";
  constructor(
    readonly outcomes: AppendOutcome[],
    /** The member that has signed or may have signed, if it is known. */
    readonly member: string | undefined,
    reason: string,
    options?: { cause?: unknown },
  ) {
    const done = outcomes.filter(({ index }) => index !== undefined).length;
    super(`${done} of ${outcomes.length} entries are known to be in the log: ${reason}`, options);
  }
}

type Checked = { id: string; data: Uint8Array };

const MAX_DATA_BYTES = 61_440;

const answer = openObject({
  member: text,
  entries: list(
    openObject({
      outcome: oneOf("appended", "repeated", "conflict"),
      index: optional(uint63),
      conflictIndex: optional(uint63),
    }),
  ),
  height: uint63,
  txId: text,
  earlier: withDefault(list(openObject({ count: uint31, height: uint63, txId: text })), []),
  created: optional(boolean),
});

export async function appendOne(
  nodes: Nodes,
  log: string,
  content: Content,
  options: AppendOptions,
): Promise<Appended> {
  requireLogName(log);
  checkOptions(options);
  const { id, ifIndex, ifRevision, signal } = options;
  const data = dataOf("the data", content);
  const trust = trustOf(nodes, options);
  const proof = trust && new AppendProof(nodes, log, trust, signal);
  const params = { log, dataHex: toHex(data), id, ifIndex, ifRevision, ifExists: options.ifExists || undefined };
  const call = { method: "log.append", params, result: appended, isOncePerMember: !!id, needsMember: !!proof, signal };
  const { result, member } = await withMember(nodes, call);
  const index =
    "index" in result ? result.index : result.outcome === "conflict" ? result.conflictIndex : result.nextIndex;
  const claimed = { call: { data, id, ifIndex, ifRevision }, outcome: result.outcome, index };
  await proof?.require([{ ...result, appends: [claimed] }], member);
  return result;
}

/** A batch is sent only when the one before it is final, and proven, which keeps the order. */
export async function appendAll(nodes: Nodes, log: string, given: Iterable<NewEntry>, options: AppendAllOptions) {
  requireLogName(log);
  checkOptions(options);
  const { ifRevision, ifExists, signal } = options;
  const entries = checkAll(given);
  const trust = trustOf(nodes, options);
  const size = new BatchSize(log, nodes.timeoutMillis);
  const outcomes: AppendOutcome[] = [];
  let { member } = options;
  /** The entries below this place that have no outcome may be in the log, or may still be appended. */
  let unknownEnd = 0;
  let isFresh = false;

  function incomplete(reason: string, cause?: unknown): IncompleteAppendError {
    const all = entries.map(
      ({ id }, i): AppendOutcome => outcomes[i] ?? { id, status: i < unknownEnd ? "unknown" : "not appended" },
    );
    return new IncompleteAppendError(all, member, reason, { cause });
  }

  /** Adds the outcomes of the first entries of the batch, and returns the first conflict. */
  async function send(batch: Checked[], isLarge: boolean): Promise<Claimed | undefined> {
    const end = outcomes.length + batch.length;
    const onAmbiguous = () => void (unknownEnd = Math.max(unknownEnd, end));
    const proof = trust && new AppendProof(nodes, log, trust, signal);
    const began = performance.now();
    const params = { log, entries: batch.map(({ id, data }) => ({ id, dataHex: toHex(data) })), ifRevision, ifExists };
    const call = { method: "log.appendBatch", params, result: answerTo(batch, ifRevision), signal };
    try {
      const sent = await withFailover(nodes, { ...call, isOncePerMember: true, member, isFresh, onAmbiguous });
      const millis = performance.now() - began;
      member ??= sent.member;
      await proof?.require(sent.transactions, member, outcomes.at(-1)?.index);
      const appends = sent.transactions.flatMap((transaction) => transaction.appends);
      for (const [i, { outcome, index }] of appends.entries()) {
        const placed = outcome === "conflict" ? undefined : index;
        const created = i === 0 && sent.created && { created: true };
        outcomes.push({ id: batch[i]!.id, status: outcome, index: placed, ...created });
      }
      const conflict = appends.find(({ outcome }) => outcome === "conflict");
      if (appends.length === batch.length) size.answeredInFull(millis);
      // The node may have sent a further transaction, and given up waiting for it.
      else if (isLarge && !conflict) onAmbiguous();
      return conflict;
    } catch (cause) {
      if (cause instanceof RequestError) member = cause.signedBy ?? member;
      const isRefused = cause instanceof RequestError ? !cause.outcomeUnknown : cause instanceof QuorateError;
      if (!isRefused) onAmbiguous();
      throw cause;
    }
  }

  while (outcomes.length < entries.length) {
    const { batch, isLarge } = size.take(entries, outcomes.length);
    let conflict;
    try {
      conflict = await send(batch, isLarge);
      isFresh = true;
    } catch (cause) {
      // The size may be the reason: the link may be slow, or a node or proxy may have a lower limit.
      // But a repetition would hide a wrong order, which is not checked for repeated entries.
      const mayPass = isLarge && cause instanceof RequestError && !(cause.cause instanceof ReceiptRefusedError);
      if (!mayPass) throw incomplete(messageOf(cause), cause);
      size.reset();
      isFresh = false;
    }
    if (conflict) throw incomplete(`the id ${JSON.stringify(conflict.call.id)} was used for other data`);
  }
  return outcomes;
}

function dataOf(what: string, content: Content): Uint8Array {
  // A copy, because the caller may reuse its buffer before the entry is sent and proven.
  const data = new Uint8Array(bytesOf(content, what));
  wellFormed(data.length <= MAX_DATA_BYTES, `${what} must have at most ${MAX_DATA_BYTES} bytes`);
  return data;
}

function checkAll(given: Iterable<NewEntry>): Checked[] {
  requireIterable("entries", given, "an array of { id, data }");
  const ids = new Set<string>();
  return Array.from(given, (entry, i) => {
    requireType(typeof entry === "object" && entry !== null, `entries[${i}]`, entry, "{ id, data }");
    requireText(`the id of entries[${i}]`, entry.id);
    const { length } = bytesOf(entry.id);
    wellFormed(length >= 1 && length <= 64, `the id of entries[${i}] must have 1 to 64 bytes`);
    wellFormed(!ids.has(entry.id), `entries[${i}] has the id of an earlier entry`);
    ids.add(entry.id);
    return { id: entry.id, data: dataOf(`the data of entries[${i}]`, entry.data) };
  });
}

/** Pairs the outcomes with their entries, and divides them among the transactions. */
function answerTo(batch: Checked[], ifRevision: bigint | undefined) {
  const mismatch = () =>
    new TransportError("malformed", "the node's outcomes do not match the entries: use another node");
  return map(answer, ({ entries, earlier, height, txId, member, created }) => {
    if (entries.length > batch.length) throw mismatch();
    const rest = entries.map(({ outcome, ...numbers }, i) => {
      const index = outcome === "conflict" ? numbers.conflictIndex : numbers.index;
      if (!index) throw mismatch();
      return { call: { ...batch[i]!, ifRevision }, outcome, index };
    });
    const before = earlier.map(({ count, ...transaction }) => ({ ...transaction, appends: rest.splice(0, count) }));
    const transactions = [...before, { height, txId, appends: rest }] satisfies ClaimedTransaction[];
    if (transactions.some(({ appends }) => appends.length === 0)) throw mismatch();
    return { transactions, member, created };
  });
}
