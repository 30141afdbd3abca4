// log.md, Positions.
import { requireText } from "./arguments.js";
import { fromHex, toHex } from "./bytes.js";
import { wellFormed } from "./errors.js";

/** How far a reader has come in a log, and in which history. A part that is absent is not checked. */
export interface LogPosition {
  chainId?: string;
  /** The index of the last entry that was processed; 0 before the first. */
  index: bigint;
  /** That entry's running hash. */
  hash?: Uint8Array;
}

const TEXT = /^(?:([0-9a-f]{64}):(?=.*:))?([0-9]{1,18})(?::([0-9a-f]{64}))?$/;

export function parsePosition(text: string): LogPosition {
  requireText("the position", text);
  const [, chainId, index, hash] = TEXT.exec(text.trim().toLowerCase()) ?? [];
  wellFormed(index, "write a position as CHAIN:INDEX:HASH, INDEX:HASH or INDEX, with 64 hex digits in an id or hash");
  return { chainId, index: BigInt(index), hash: hash === undefined ? undefined : fromHex(hash) };
}

export function positionText({ chainId, index, hash }: LogPosition): string {
  return [chainId, index, hash && toHex(hash)].filter((part) => part !== undefined).join(":");
}
