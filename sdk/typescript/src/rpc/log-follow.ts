import { wellFormed } from "../errors.js";
import { parsePosition, type LogPosition } from "../position.js";
import { MAX_RECEIPT_ENTRIES, type LogEntry, type LogRange } from "../receipt/range.js";
import { checkOptions } from "./check-options.js";
import { BehindPositionError, RequestError, TransportError, TrimmedError } from "./errors.js";
import { isMisdirected } from "./failover.js";
import { BEYOND_THE_END, MAX_READ_ENTRIES, readPage } from "./log-read.js";
import type { Nodes } from "./nodes.js";
import type { FollowLogOptions, ReadLogOptions } from "./options.js";
import { FIRST_PAUSE_MILLIS, Outage, pause } from "./outage.js";
import { trustOf } from "./proving.js";

/** Without a position, it begins with the oldest entry. */
type Read = (after: LogPosition | undefined, waitMillis: number) => Promise<LogRange>;
type ReadAtMost = (after: LogPosition | undefined, waitMillis: number, limit: number) => Promise<LogRange>;

const WAIT_MILLIS = 10_000;

/** The position that the options name. */
export function givenPosition({ fromIndex, after }: Pick<ReadLogOptions, "fromIndex" | "after">): LogPosition {
  wellFormed((fromIndex === undefined) !== (after === undefined), "pass either fromIndex or after");
  if (after !== undefined) return parsePosition(after);
  return { index: fromIndex! - 1n };
}

/** Repeats a read that waits for entries. After the first entry, only an entry moves the position. */
export async function* follow(nodes: Nodes, log: string, options: FollowLogOptions): AsyncGenerator<LogEntry, void> {
  requireOptions(options);
  const { limit: max = trustOf(nodes, options) ? MAX_RECEIPT_ENTRIES : MAX_READ_ENTRIES } = options;
  const readOnce: ReadAtMost = (after, waitMillis, limit) =>
    readPage(nodes, log, after, { ...options, waitMillis, limit });
  const read = retrying(fittingTheLink(readOnce, nodes.timeoutMillis, max), options);
  let { position, page } = await firstPage(read, options);
  while (true) {
    for (const entry of page.entries) {
      options.signal?.throwIfAborted();
      position = { chainId: page.chainId, index: entry.index, hash: entry.hash.slice() };
      yield entry;
    }
    // A verified read that waits takes a second round trip.
    page = await read(position, position.index < page.newest ? 0 : WAIT_MILLIS);
    // A node that does not wait must not keep this loop busy.
    if (page.entries.length === 0) await pause(FIRST_PAUSE_MILLIS, options.signal);
  }
}

function requireOptions(options: FollowLogOptions): void {
  checkOptions(options);
  const { fromIndex, after, from, last } = options;
  wellFormed(Reflect.get(options, "entryKey") === undefined, "a follower gets all entries: pass entryKey to readLog");
  const starts = [fromIndex, after, from, last].filter((start) => start !== undefined);
  wellFormed(starts.length === 1, "pass exactly one of fromIndex, after, from and last");
}

/** Does not wait for an entry, so that a position of another history is refused at once. */
async function firstPage(read: Read, options: FollowLogOptions): Promise<{ position: LogPosition; page: LogRange }> {
  const { from, last } = options;
  if (from === undefined && last === undefined) {
    const position = givenPosition(options);
    return { position, page: await read(position, 0) };
  }
  if (from !== "oldest") {
    const { chainId, newest } = await read(BEYOND_THE_END, 0);
    const position = { chainId, index: newest - BigInt(last ?? 0) };
    try {
      if (position.index >= 0n) return { position, page: await read(position, 0) };
    } catch (error) {
      if (!(error instanceof TrimmedError) || from === "now") throw error;
    }
  }
  // The node must choose the oldest entry, because any that this client names may expire before the request arrives.
  const page = await read(undefined, 0);
  return { position: { chainId: page.chainId, index: (page.entries[0]?.index ?? page.oldest) - 1n }, page };
}

/** client-rules.md, Slow links. Only the timeout of a single entry counts as an outage. */
function fittingTheLink(read: ReadAtMost, timeoutMillis: number, max: number): Read {
  let limit = max;
  return async (after, waitMillis) => {
    while (true) {
      const began = performance.now();
      try {
        const page = await read(after, waitMillis, limit);
        if (performance.now() - began < timeoutMillis / 4) limit = Math.min(2 * limit, max);
        return page;
      } catch (error) {
        if (!(error instanceof TransportError && error.kind === "timeout") || limit === 1) throw error;
        limit = Math.max(1, Math.floor(limit / 8));
      }
    }
  };
}

function retrying(read: Read, { retryMillis = 60_000, onBehind = warn, signal }: FollowLogOptions): Read {
  return async (after, waitMillis) => {
    let outage: Outage | undefined;
    let lag: Outage | undefined;
    while (true) {
      try {
        return await read(after, waitMillis);
      } catch (error) {
        if (error instanceof BehindPositionError) {
          if (!lag) await onBehind(error);
          lag ??= new Outage();
          outage = undefined;
          await lag.pause(signal);
        } else {
          outage ??= new Outage();
          const isOutage = error instanceof RequestError && error.transient && !isMisdirected(error);
          if (!isOutage || outage.hasLasted(retryMillis)) throw error;
          await outage.pause(signal);
        }
      }
    }
  };
}

function warn({ message }: BehindPositionError): void {
  console.warn(message);
}
