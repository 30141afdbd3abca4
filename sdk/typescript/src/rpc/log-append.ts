// Appends many entries in their order.
import { requireBigInt, requireText, requireType } from "../arguments.js";
import { bytesOf, toHex, type Content } from "../bytes.js";
import { messageOf, QuorateError, wellFormed } from "../errors.js";
import { requireLogName } from "../receipt/range.js";
import { boolean, list, map, oneOf, openObject, optional, text, uint63 } from "../shape.js";
import { RequestError, TransportError } from "./errors.js";
import { withFailover } from "./failover.js";
import type { Nodes } from "./nodes.js";
import type { AppendAllOptions } from "./options.js";

/** An entry with up to 60 KiB of data, and an id of 1 to 64 bytes with which the member appends it at most once. */
export type NewEntry = { id: string; data: Content };

/**
 * What a node says has become of one entry. It is known to be in the log exactly if there is an `index`.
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

type Encoded = { id: string; dataHex: string };

const MAX_DATA_BYTES = 61_440;
const BATCH_ENTRIES = 256;
/** About as much as fits into one transaction. A node would leave the rest of a longer batch unsent. */
const BATCH_BYTES = 48 * 1024;

const answer = openObject({
  member: text,
  entries: list(openObject({ outcome: oneOf("appended", "repeated", "conflict"), index: optional(uint63) })),
  created: optional(boolean),
});

/** A batch is sent only when the one before it is final, which keeps the order. */
export async function appendAll(nodes: Nodes, log: string, given: Iterable<NewEntry>, options: AppendAllOptions) {
  const { ifRevision, ifExists, signal } = options;
  requireLogName(log);
  if (ifRevision !== undefined) requireBigInt("ifRevision", ifRevision);
  const entries = encodeAll(given);
  const outcomes: AppendOutcome[] = [];
  let { member } = options;

  function incomplete(unknown: number, reason: string, cause?: unknown): IncompleteAppendError {
    const rest = entries.slice(outcomes.length);
    const open = rest.map(({ id }, i): AppendOutcome => ({ id, status: i < unknown ? "unknown" : "not appended" }));
    return new IncompleteAppendError([...outcomes, ...open], member, reason, { cause });
  }

  while (outcomes.length < entries.length) {
    const batch = batchOf(log, entries.slice(outcomes.length, outcomes.length + BATCH_ENTRIES));
    const call = { method: "log.appendBatch", result: answerTo(batch), isOncePerMember: true, member, signal };
    const params = { log, entries: batch, ifRevision, ifExists };
    const sent = await withFailover(nodes, { ...call, params }).catch((cause: unknown) => {
      if (cause instanceof RequestError) member = cause.signedBy ?? member;
      const isRefused = cause instanceof RequestError ? !cause.outcomeUnknown : cause instanceof QuorateError;
      throw incomplete(isRefused ? 0 : batch.length, messageOf(cause), cause);
    });
    member = sent.member;
    for (const [i, { outcome, index }] of sent.entries.entries()) {
      outcomes.push({ id: batch[i]!.id, status: outcome, index, ...(i === 0 && sent.created && { created: true }) });
    }
    const conflict = batch[sent.entries.findIndex(({ index }) => index === undefined)];
    if (conflict) throw incomplete(0, `the id ${JSON.stringify(conflict.id)} was used for other data`);
  }
  return outcomes;
}

function encodeAll(given: Iterable<NewEntry>): Encoded[] {
  const ids = new Set<string>();
  return Array.from(given, (entry, i) => {
    requireType(typeof entry === "object" && entry !== null, `entries[${i}]`, entry, "{ id, data }");
    requireText(`the id of entries[${i}]`, entry.id);
    const [id, data] = [bytesOf(entry.id), bytesOf(entry.data)];
    wellFormed(id.length >= 1 && id.length <= 64, `the id of entries[${i}] must have 1 to 64 bytes`);
    wellFormed(data.length <= MAX_DATA_BYTES, `the data of entries[${i}] must have at most ${MAX_DATA_BYTES} bytes`);
    wellFormed(!ids.has(entry.id), `entries[${i}] has the id of an earlier entry`);
    ids.add(entry.id);
    return { id: entry.id, dataHex: toHex(data) };
  });
}

function batchOf(log: string, candidates: Encoded[]): Encoded[] {
  let size = 0;
  return candidates.filter(({ id, dataHex }, i) => {
    size += log.length + id.length + dataHex.length / 2;
    return i === 0 || size <= BATCH_BYTES;
  });
}

function answerTo(batch: Encoded[]) {
  return map(answer, (sent) => {
    if (sent.entries.length >= 1 && sent.entries.length <= batch.length) return sent;
    throw new TransportError("malformed", "the node's outcomes do not match the entries: use another node");
  });
}
