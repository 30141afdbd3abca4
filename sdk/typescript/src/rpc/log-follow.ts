import { requireBigInt } from "../arguments.js";
import { wellFormed } from "../errors.js";
import { parsePosition, type LogPosition } from "../position.js";
import type { LogEntry, LogRange } from "../receipt/range.js";
import { BehindPositionError, RequestError, TrimmedError } from "./errors.js";
import type { FollowLogOptions, ReadLogOptions } from "./options.js";
import { FIRST_PAUSE_MILLIS, Outage, pause } from "./outage.js";

type Read = (after: LogPosition, waitMillis: number) => Promise<LogRange>;

const WAIT_MILLIS = 10_000;

/** A read from here has no entries, and so only states or proves the bounds of the log. */
const BEYOND_THE_END = { index: 2n ** 52n };

/** The position that the options name. */
export function givenPosition({ fromIndex, after }: Pick<ReadLogOptions, "fromIndex" | "after">): LogPosition {
  wellFormed((fromIndex === undefined) !== (after === undefined), "pass either fromIndex or after");
  if (after !== undefined) return parsePosition(after);
  requireBigInt("fromIndex", fromIndex);
  return { index: fromIndex - 1n };
}

/** Repeats a read that waits for entries. After the first entry, only an entry moves the position. */
export async function* follow(readOnce: Read, options: FollowLogOptions): AsyncGenerator<LogEntry, void> {
  requireOptions(options);
  const read = retrying(readOnce, options);
  let { position, page } = await firstPage(read, options);
  while (true) {
    for (const entry of page.entries) {
      options.signal?.throwIfAborted();
      position = { chainId: page.chainId, index: entry.index, hash: entry.hash.slice() };
      yield entry;
    }
    page = await read(position, WAIT_MILLIS);
    // A node that does not wait must not keep this loop busy.
    if (page.entries.length === 0) await pause(FIRST_PAUSE_MILLIS, options.signal);
  }
}

function requireOptions({ fromIndex, after, from, last, retryMillis = 0 }: FollowLogOptions): void {
  const starts = [fromIndex, after, from, last].filter((start) => start !== undefined);
  wellFormed(starts.length === 1, "pass exactly one of fromIndex, after, from and last");
  wellFormed(from === undefined || from === "oldest" || from === "now", 'from must be "oldest" or "now"');
  wellFormed(last === undefined || (Number.isInteger(last) && last >= 0), "last must be a whole number of at least 0");
  wellFormed(retryMillis >= 0, "retryMillis must be at least 0");
}

/** Does not wait for an entry, so that a position of another history is refused at once. */
async function firstPage(read: Read, options: FollowLogOptions): Promise<{ position: LogPosition; page: LogRange }> {
  const { from, last } = options;
  if (from === undefined && last === undefined) {
    const position = givenPosition(options);
    return { position, page: await read(position, 0) };
  }
  const { chainId, oldest, newest } = await read(BEYOND_THE_END, 0);
  const wanted = from === "oldest" ? 0n : newest - BigInt(last ?? 0);
  for (let index = wanted < oldest ? oldest - 1n : wanted; ;) {
    try {
      return { position: { chainId, index }, page: await read({ chainId, index }, 0) };
    } catch (error) {
      if (!(error instanceof TrimmedError) || from === "now") throw error;
      // The index in the error is unproven, so a node could use it to make a verified follower skip entries.
      const bounds = await read({ ...BEYOND_THE_END, chainId }, 0);
      if (bounds.oldest - 1n <= index) throw error;
      index = bounds.oldest - 1n;
    }
  }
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
          if (!(error instanceof RequestError && error.transient) || outage.hasLasted(retryMillis)) throw error;
          await outage.pause(signal);
        }
      }
    }
  };
}

function warn({ message }: BehindPositionError): void {
  console.warn(message);
}
