// encodings.md: Headers, Validator sets, and Votes.
import { fromHex, hash, join, sized, toHex, uint, viewOf } from "./bytes.js";
import { wellFormed } from "./errors.js";

/** A block's header, and its id. Hashes are in hex. */
export interface Header {
  id: string;
  version: number;
  chain: string;
  epoch: bigint;
  height: bigint;
  parent: string;
  proposer: number;
  timeMillis: bigint;
  transactionCount: number;
  operationCount: number;
  bodyBytes: number;
  transactionsRoot: string;
  resultsRoot: string;
  stateRoot: string;
  validatorsHash: string;
  nextValidatorsHash: string;
}

/** A member of a validator set. */
export interface Validator {
  key: Uint8Array;
  power: bigint;
  leaderWeight: bigint;
}

export enum VoteKind {
  NOTARIZE = 1,
  NULLIFY = 2,
  FINALIZE = 3,
}

export interface Subject {
  kind: VoteKind;
  epoch: bigint;
  view: bigint;
  parentView: bigint;
  block: Uint8Array;
}

export function decodeHeader(bytes: Uint8Array): Header {
  wellFormed(bytes.length === 268, "a header must have 268 bytes");
  let offset = 0;
  const take = (width: number) => bytes.subarray(offset, (offset += width));
  const unsigned = (width: number) => {
    wellFormed(bytes[offset]! < 0x80, "an integer in a header is too large");
    return viewOf(take(width));
  };
  const int = () => unsigned(4).getUint32(0);
  const long = () => unsigned(8).getBigUint64(0);
  const digest = () => toHex(take(32));
  return {
    id: toHex(hash("quorate.header.v1", bytes)),
    version: viewOf(take(4)).getInt32(0),
    chain: digest(),
    epoch: long(),
    height: long(),
    parent: digest(),
    proposer: int(),
    timeMillis: long(),
    transactionCount: int(),
    operationCount: int(),
    bodyBytes: int(),
    transactionsRoot: digest(),
    resultsRoot: digest(),
    stateRoot: digest(),
    validatorsHash: digest(),
    nextValidatorsHash: digest(),
  };
}

export function validatorsHash(set: readonly Validator[]): string {
  const entries = set.map(({ key, power, leaderWeight }) => join(sized(key, 4), uint(power, 8), uint(leaderWeight, 8)));
  return toHex(hash("quorate.set.v1", ...entries));
}

export function totalPower(set: readonly Validator[]): bigint {
  return set.reduce((sum, { power }) => sum + power, 0n);
}

/** Counts by the powers in `set`. The signers may come from another set, whose powers are not trusted yet. */
export function isQuorum(signers: readonly Validator[], set: readonly Validator[]): boolean {
  const keys = new Set(signers.map(({ key }) => toHex(key)));
  return 3n * totalPower(set.filter(({ key }) => keys.has(toHex(key)))) >= 2n * totalPower(set);
}

export function voteMessage(chainId: string, { kind, epoch, view, parentView, block }: Subject): Uint8Array {
  const round = join(uint(epoch, 8), uint(view, 8));
  return join("quorate.vote.v1\0", fromHex(chainId), uint(kind, 1), round, uint(parentView, 8), block);
}
