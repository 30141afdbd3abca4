import { QuorateError } from "../errors.js";
import type { JsonObject } from "../json.js";

/** The codes of docs/reference/errors.md. */
export enum RpcCode {
  PARSE_ERROR = -32700,
  INVALID_REQUEST = -32600,
  METHOD_NOT_FOUND = -32601,
  INVALID_PARAMS = -32602,
  INTERNAL_ERROR = -32603,
  TRANSACTION_FAILED = -32000,
  TRANSACTION_REFUSED = -32001,
  NOT_FINAL_IN_TIME = -32002,
  NOT_FOUND = -32003,
  RATE_LIMITED = -32004,
  OVERLOADED = -32005,
  NO_INSTANCE_KEY = -32006,
  PERMISSION_DENIED = -32007,
  TOO_EARLY = -32008,
  WEBSOCKET_REQUIRED = -32009,
  TOO_MANY_SUBSCRIPTIONS = -32010,
  STORAGE_FAILED = -32011,
  STALE = -32012,
  CHAIN_MISMATCH = -32013,
}

const TRANSIENT_CODES = [
  RpcCode.NOT_FINAL_IN_TIME,
  RpcCode.RATE_LIMITED,
  RpcCode.OVERLOADED,
  RpcCode.TOO_EARLY,
  RpcCode.TOO_MANY_SUBSCRIPTIONS,
  RpcCode.STORAGE_FAILED,
  RpcCode.STALE,
];
const TRANSIENT_REASONS = [
  "MEMPOOL_FULL",
  "TOO_MANY_PENDING",
  "BUDGET_EXHAUSTED",
  "DISK_FULL",
  "OVERLOADED",
  "LEFT_BEHIND",
  "UPGRADE_REQUIRED",
  "STOPPED",
  "VERIFICATION_ERROR",
  "TOO_EARLY",
];

/** A request to a node failed. */
export abstract class RequestError extends QuorateError {
  /**
   * Whether the request may succeed later or at another node. It is always safe to repeat a read, or to submit the same
   * signed transaction. Repeating a method for which the node signs may execute it twice.
   */
  abstract readonly transient: boolean;

  /** Whether the request was a write that a node may have executed, or may still execute. */
  outcomeUnknown = false;

  /** With `outcomeUnknown`, the member at whose nodes an append with an id can be repeated, if the client has asked. */
  signedBy?: string;

  /** If `appendLog` was called without an id, the one that the client has chosen. Repeat the append with it. */
  id?: string;

  /** The URL of the node that was tried. */
  node?: string;
}

/** The node answered with an error. Match on `code` and `data.code`; messages may change. */
export class RpcError extends RequestError {
  override name = "RpcError";
  readonly transient: boolean;
  /** With `NOT_FINAL_IN_TIME`, why the leaders leave the transaction out, if the node knows. It may still execute. */
  readonly leftOut?: string;
  constructor(
    readonly code: RpcCode,
    message: string,
    readonly data: JsonObject = {},
  ) {
    super(`${RpcCode[code] ?? code}: ${message}`);
    this.transient = TRANSIENT_CODES.includes(code) || TRANSIENT_REASONS.some((reason) => reason === data.code);
    if (typeof data.leftOut === "string") this.leftOut = data.leftOut;
  }
}

/** The entry that a read asked for was deleted. Unless the read is verified, this is only the node's word. */
export class TrimmedError extends RpcError {
  constructor(
    { code, message, data, node }: RpcError,
    /** The index at which the log now begins. */
    readonly oldest: bigint,
  ) {
    super(code, "", data);
    this.message = message;
    this.node = node;
  }
}

/** At every node that answered, the log ends before the position. That proves nothing, because they may lag. */
export class BehindPositionError extends RequestError {
  override name = "BehindPositionError";
  readonly transient = true;
  constructor(
    message: string,
    /** The index at which the log ends on one of these nodes. */
    readonly newest: bigint,
  ) {
    super(message);
  }
}

/** A node has answered an append, but no node has proven that answer. `cause` says why. The outcome is unknown. */
export class UnprovenAppendError extends RequestError {
  override name = "UnprovenAppendError";
  readonly transient: boolean;
  override outcomeUnknown = true;
  constructor(cause: QuorateError & { node?: string }, signedBy: string | undefined) {
    super(`the outcome of the append is not proven: ${cause.message}`, { cause });
    this.transient = cause instanceof RequestError && cause.transient;
    this.signedBy = signedBy;
    this.node = cause.node;
  }
}

/** No usable answer arrived. Unless it was `denied` or `unsent`, the request may have taken effect. */
export class TransportError extends RequestError {
  override name = "TransportError";
  readonly transient: boolean;
  /** Whether the URL is probably wrong: no node has ever answered this client, and none is at this address. */
  misdirected = false;
  /** Whether this attempt has certainly reached no node. */
  unsent = false;
  constructor(
    readonly kind: "unavailable" | "timeout" | "denied" | "malformed",
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
    this.transient = kind === "unavailable" || kind === "timeout";
  }
}
