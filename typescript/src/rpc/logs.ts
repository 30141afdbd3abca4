import { wellFormed } from "../errors.js";
import { answers, type LogEntry, type LogRange, type RangeQuery } from "../receipt/range.js";
import { bytes, list, map, oneOf, openObject, optional, text, uint63, type Shape } from "../shape.js";
import { RequestError, TransportError } from "./errors.js";
import { FIRST_PAUSE_MILLIS, Outage, pause } from "./outage.js";

/**
 * What a node says of an append, which the block `height` executed. The data is in the log exactly if there is an `index`.
 *
 * - `repeated`: an earlier call appended this id and data.
 * - `conflict`: the entry `conflictIndex` has this id and other data.
 * - `unmet`: the entry would have had the index `nextIndex`, and not `ifIndex`.
 */
export type Appended = { height: bigint; txId: string } & (
  | { outcome: "appended" | "repeated"; index: bigint }
  | { outcome: "conflict"; conflictIndex: bigint }
  | { outcome: "unmet"; nextIndex: bigint }
);

const execution = openObject({
  outcome: oneOf("appended", "repeated", "conflict", "unmet"),
  height: uint63,
  txId: text,
});

export const appended: Shape<Appended> = (json, path) => {
  const { outcome, ...rest } = execution(json, path);
  if (outcome === "conflict") return { outcome, ...rest, ...openObject({ conflictIndex: uint63 })(json, path) };
  if (outcome === "unmet") return { outcome, ...rest, ...openObject({ nextIndex: uint63 })(json, path) };
  return { outcome, ...rest, ...openObject({ index: uint63 })(json, path) };
};

const entry: Shape<LogEntry> = map(
  openObject({
    index: uint63,
    dataHex: bytes,
    id: optional(text),
    member: text,
    key: bytes,
    height: uint63,
    timeMillis: uint63,
    hash: bytes,
  }),
  ({ dataHex, ...rest }) => ({ ...rest, data: dataHex }),
);

/** The result of `log.read`. A node that sends other entries counts as failed, so that the next one is asked. */
export function rangeFor(query: RangeQuery): Shape<LogRange> {
  return map(openObject({ log: text, oldest: uint63, newest: uint63, entries: list(entry) }), (range) => {
    if (answers(range, query)) return range;
    throw new TransportError("malformed", "the node's entries do not match the request: use another node");
  });
}

/** Repeats a read that waits for entries. Only an entry moves the position, so no node can make it skip an index. */
export async function* follow(
  read: (fromIndex: bigint) => Promise<LogRange>,
  { fromIndex, retryMillis = 60_000, signal }: { fromIndex: bigint; retryMillis?: number; signal?: AbortSignal },
): AsyncGenerator<LogEntry, void> {
  wellFormed(retryMillis >= 0, "retryMillis must be at least 0");
  let outage: Outage | undefined;
  for (let next = fromIndex; ;) {
    let entries;
    try {
      ({ entries } = await read(next));
    } catch (error) {
      outage ??= new Outage();
      if (!(error instanceof RequestError && error.transient) || outage.hasLasted(retryMillis)) throw error;
      await outage.pause(signal);
      continue;
    }
    outage = undefined;
    next += BigInt(entries.length);
    // A node that does not wait must not keep this loop busy.
    if (entries.length === 0) await pause(FIRST_PAUSE_MILLIS, signal);
    for (const entry of entries) {
      signal?.throwIfAborted();
      yield entry;
    }
  }
}
