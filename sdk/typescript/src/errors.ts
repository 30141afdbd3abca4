/** The base of this package's errors. */
export class QuorateError extends Error {
  override name = "QuorateError";
}

/** A genesis file, pin, key, signature, version of a policy, statement or transaction is malformed. */
export class FormatError extends QuorateError {
  override name = "FormatError";
}

/** This package or the chain lacks a signature scheme. It is no verdict on a receipt. */
export class UnsupportedSchemeError extends QuorateError {
  override name = "UnsupportedSchemeError";
  constructor(
    readonly scheme: string,
    remedy: string,
  ) {
    super(`the signature scheme ${scheme} is not supported: ${remedy}`);
  }
}

/**
 * The checks of receipts.md, Verification; `claim`, for a valid receipt of something that was not asked for; `age`, for a
 * valid receipt of a state that is too old; and `export`, for a file whose receipts are not a whole log.
 */
export type ReceiptCheck =
  | "form"
  | "chain"
  | "start"
  | "set"
  | "order"
  | "certificate"
  | "quorum"
  | "trust"
  | "signatures"
  | "descent"
  | "checkpoint"
  | "name"
  | "proof"
  | "parts"
  | "links"
  | "opening"
  | "content"
  | "seal"
  | "claim"
  | "age"
  | "export";

/** The receipt proves nothing. Check the genesis file and the pin, or ask another node. */
export class ReceiptRefusedError extends QuorateError {
  override name = "ReceiptRefusedError";
  /** The URL of the node that has sent the receipt, if a client has fetched it. */
  declare node?: string;
  constructor(
    readonly check: ReceiptCheck,
    readonly reason: string,
  ) {
    super(`receipt refused at check ${check}: ${reason}`);
  }
}

/**
 * The chain, or a log's entries up to a position, are not those that were read before (log.md, Positions). What you
 * have processed may be lost, so retrying does not help.
 */
export class HistoryChangedError extends QuorateError {
  override name = "HistoryChangedError";
}

export function otherChain(source: string, expected: string): string {
  const remedy = "check the configuration or, if the chain was restarted, compare what you have processed with it";
  return `${source} belongs to another chain than ${expected}: ${remedy}`;
}

export function wellFormed(condition: unknown, reason: string): asserts condition {
  if (!condition) throw new FormatError(reason);
}

export function check(name: ReceiptCheck, condition: unknown, reason: string): asserts condition {
  if (!condition) throw new ReceiptRefusedError(name, reason);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
