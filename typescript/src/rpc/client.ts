import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { signatureText } from "../approvals/signature.js";
import { callOf, type Statement } from "../approvals/statement.js";
import { requireBigInt, requireBytes, requireText } from "../arguments.js";
import { bytesOf, toHex, type Content } from "../bytes.js";
import { decodeHeader, type Header } from "../consensus.js";
import { check, wellFormed } from "../errors.js";
import { CallSchema, VersionSchema, type VoteSignature } from "../gen/quorate/approvals_pb.js";
import type { Entry } from "../gen/quorate/kv_pb.js";
import type { Genesis } from "../genesis.js";
import type { JsonObject } from "../json.js";
import { requireFieldTypes } from "../protobuf.js";
import { verifyKey, verifyLog } from "../receipt/answers.js";
import { requireLogName, requireRangeQuery, type LogEntry, type LogRange, type RangeQuery } from "../receipt/range.js";
import type { Pin, Proven } from "../receipt/verify.js";
import { anyObject, bytes, map, openObject, uint63 } from "../shape.js";
import type { SignedTransaction } from "../transaction.js";
import { TransportError } from "./errors.js";
import { withFailover } from "./failover.js";
import { appended, follow, rangeFor, type Appended } from "./logs.js";
import { messageJson } from "./message-json.js";
import { Nodes, type NodeAddress } from "./nodes.js";
import { submission, type Submission } from "./submission.js";
import { Subscription, type Filter, type Notification, type SubscribeOptions } from "./subscription.js";

/** How to call the nodes. */
export interface ClientOptions {
  /** The RPC token of the only node. With several nodes, pass each as `{ url, token }`. */
  token?: string;
  /** How long each answer of a node may take, in addition to `waitMillis`; default 30,000. */
  timeoutMillis?: number;
}

/** Options of every request. */
export interface CallOptions {
  /** Ends the request, which throws the signal's reason. It may still take effect. */
  signal?: AbortSignal;
}

/** Options of requests that wait for a transaction. */
export interface WaitOptions extends CallOptions {
  /** How long the node waits for finality, at most 60,000; default 30,000. */
  waitMillis?: number;
}

/** Options of {@link Client.getVerified}. */
export interface VerifiedReadOptions extends ReceiptOptions {
  /** How old the proven block may be when the read begins, by this machine's clock; default 300,000. */
  maxAgeMillis?: bigint;
}

/** Options of {@link Client.receipt}. */
export interface ReceiptOptions extends CallOptions {
  /** The pin with which the receipt will be verified. */
  pin?: Pin;
  /** A block that the node must have, such as that of a write at another node. */
  minHeight?: bigint;
  /** See docs/concepts/consistency.md; default `bounded`. */
  consistency?: "bounded" | "stale" | "linearizable";
}

/** Options of {@link Client.appendLog}. */
export interface AppendOptions extends CallOptions {
  /** 1 to 64 bytes that make it safe to repeat the call, at any node of the same member. */
  id?: string;
  /** Append only if the entry gets this index. */
  ifIndex?: bigint;
}

/** Options of {@link Client.readLog}. */
export interface ReadLogOptions extends Omit<ReceiptOptions, "pin"> {
  /** The first index, from 1. If it was trimmed, the `RpcError` has `TRIMMED` in `data.code`, and `data.oldest`. */
  fromIndex: bigint;
  /** How many entries one request fetches, from 1 to the default of 1,000; fewer if they are large. */
  limit?: number;
  /** How long the node waits for the first entry, at most 30,000; default 0. */
  waitMillis?: number;
  /** Proves every answer, also an empty one, as {@link Client.getVerified} does. Without it, the node is trusted. */
  verify?: { genesis: Genesis } & Pick<VerifiedReadOptions, "pin" | "maxAgeMillis">;
}

/** Options of {@link Client.followLog}. */
export interface FollowLogOptions extends Omit<ReadLogOptions, "waitMillis"> {
  /** How long to keep trying while every node is unreachable or stale; default 60,000. It may be `Infinity`. */
  retryMillis?: number;
}

/**
 * What a receipt is to prove. `policy` is a pin. With `expiryMillis`, it can prove that a transaction never executed.
 * With `content`, it also proves the sender and calls, but nodes and verifiers of 0.3.0 refuse that.
 */
export type About =
  | { policy: string; request: string }
  | { decision: string }
  | { key: string; table?: string }
  | RangeQuery
  | { tx: string; expiryMillis?: bigint; content?: true };

const DEFAULT_WAIT_MILLIS = 30_000;
const FOLLOW_WAIT_MILLIS = 10_000;
const MAX_CLOCK_LEAD_MILLIS = 60_000n;

const heightOfEffect = map(openObject({ height: uint63 }), ({ height }) => height);
const head = map(openObject({ header: map(bytes, decodeHeader) }), ({ header }) => header);

/** The time from which a lifetime counts. A node that is far ahead counts as failed, so that the next one is asked. */
const currentTime = map(head, ({ timeMillis }) => {
  const now = BigInt(Date.now());
  if (timeMillis > now + MAX_CLOCK_LEAD_MILLIS) {
    const remedy = "set this machine's clock, or use another node";
    throw new TransportError("malformed", `the node's time is over a minute ahead: ${remedy}`);
  }
  return timeMillis > now ? timeMillis : now;
});

/**
 * Calls nodes, whose answers are unproven until you verify a receipt. It stays with one node until that is unreachable,
 * stale or overloaded, and then tries the next, unless this could apply a change twice. A request tries each node at
 * most once, and then throws `RpcError` or `TransportError`.
 */
export class Client {
  readonly #nodes: Nodes;

  constructor(nodes: NodeAddress | readonly NodeAddress[], { token, timeoutMillis = 30_000 }: ClientOptions = {}) {
    this.#nodes = new Nodes([nodes].flat(), token, timeoutMillis);
  }

  /** Calls any method of docs/reference/rpc.md. Integers in the result are `bigint`s. */
  call(method: string, params: JsonObject = {}, { signal }: CallOptions = {}): Promise<JsonObject> {
    return withFailover(this.#nodes, { method, params, result: anyObject, signal });
  }

  /** The node's latest final header. It is unproven, so do not use it as a pin. */
  head({ signal }: CallOptions = {}): Promise<Header> {
    return withFailover(this.#nodes, { method: "chain.head", params: {}, result: head, signal });
  }

  /** An expiry for a new transaction (encodings.md, Submitting). The lifetime must be under an hour. */
  async expiry(lifetimeMillis = 120_000, { signal }: CallOptions = {}): Promise<bigint> {
    const now = await withFailover(this.#nodes, { method: "chain.head", params: {}, result: currentTime, signal });
    return now + BigInt(lifetimeMillis);
  }

  /** Submits a transaction and waits for it. **Check the status.** It is safe to repeat this at any node. */
  async submit(transaction: SignedTransaction, options: WaitOptions = {}): Promise<Submission> {
    const { waitMillis = DEFAULT_WAIT_MILLIS, signal } = options;
    requireBytes("the field bytes of the transaction", transaction.bytes);
    return this.#status("tx.submit", { transaction: toHex(transaction.bytes), waitMillis }, { waitMillis, signal });
  }

  /** Waits for a transaction without submitting it. */
  wait({ id, expiryMillis }: Omit<SignedTransaction, "bytes">, options: WaitOptions = {}): Promise<Submission> {
    const { waitMillis = DEFAULT_WAIT_MILLIS, signal } = options;
    return this.#status("tx.wait", { id, expiryMillis, timeoutMillis: waitMillis }, { waitMillis, signal });
  }

  /** Has a node publish the first version of a policy of its member, which needs the scope `admin`. Returns the height. */
  async publishPolicy(version: MessageInitShape<typeof VersionSchema>, { signal }: CallOptions = {}): Promise<bigint> {
    requireFieldTypes(VersionSchema, version);
    const call = messageJson(CallSchema, create(CallSchema, { kind: { case: "publish", value: version } }));
    return withFailover(this.#nodes, { method: "approvals.send", params: { call }, result: heightOfEffect, signal });
  }

  /**
   * Has a node send a signed statement at the cost of its member, and returns the height of a block that has its effect.
   * The chain accepts a statement at most once, so a repetition does no harm, although the node may refuse it.
   */
  async relay(statement: Statement, signature: VoteSignature, { signal }: CallOptions = {}): Promise<bigint> {
    const params = { call: messageJson(CallSchema, callOf(statement)), signature: signatureText(signature) };
    return withFailover(this.#nodes, { method: "approvals.relay", params, result: heightOfEffect, signal });
  }

  /** Fetches an unverified receipt, as the content of a receipt file. */
  receipt(about: About, { pin, minHeight, consistency, signal }: ReceiptOptions = {}): Promise<Uint8Array> {
    const params = { ...about, from: pin?.height, minHeight, consistency };
    const result = map(openObject({ receipt: bytes }), ({ receipt }) => receipt);
    return withFailover(this.#nodes, { method: "chain.receipt", params, result, signal });
  }

  /**
   * Reads the key `MEMBER/NAME` without trusting the node. Without `entry`, its absence is proven. The node can choose
   * any block within `maxAgeMillis` and from `minHeight` on.
   * @throws `ReceiptRefusedError`
   */
  async getVerified(
    genesis: Genesis,
    key: string,
    options: VerifiedReadOptions = {},
  ): Promise<Proven<{ entry?: Entry }>> {
    requireText("the key", key);
    wellFormed(key.includes("/"), "write the key as MEMBER/NAME, so that the node cannot choose whose key is verified");
    return this.#proveRecent({ key }, options, (receipt) => verifyKey(genesis, receipt, key, options.pin));
  }

  /**
   * Has a node sign an append to the log `MEMBER/NAME` or `@NAME`, and waits until it is final. **Check the outcome.**
   * The client never repeats the call, because an id prevents a duplicate only at the nodes of one member.
   */
  async appendLog(log: string, data: Content, { id, ifIndex, signal }: AppendOptions = {}): Promise<Appended> {
    requireLogName(log);
    const params = { log, dataHex: toHex(bytesOf(data)), id, ifIndex };
    return withFailover(this.#nodes, { method: "log.append", params, result: appended, signal });
  }

  /**
   * Reads consecutive entries of the log `MEMBER/NAME` or `@NAME`. There are none only if it ends before `fromIndex`.
   * With `verify`, the result has the proven `block`.
   * @throws `ReceiptRefusedError`
   */
  async readLog(log: string, options: ReadLogOptions): Promise<LogRange & { block?: Header }> {
    const { fromIndex, limit = 1000, waitMillis = 0, verify, minHeight, consistency, signal } = options;
    const query = { log, fromIndex, limit };
    requireRangeQuery(query);
    if (verify === undefined) {
      const params = { log, from: fromIndex, limit, waitMillis, minHeight, consistency };
      return withFailover(this.#nodes, { method: "log.read", params, result: rangeFor(query), waitMillis, signal });
    }
    // The answer only ends the wait. A node that hides an entry here must still prove where the log ends.
    if (waitMillis !== 0) await this.readLog(log, { ...options, limit: 1, verify: undefined });
    const { genesis, pin, maxAgeMillis } = verify;
    return this.#proveRecent(query, { ...options, pin, maxAgeMillis }, (receipt) =>
      verifyLog(genesis, receipt, query, pin),
    );
  }

  /**
   * Yields the entries of a log in order, each once, and waits for new ones. If a node fails, it continues at the next.
   * The loop throws the errors of {@link readLog}, but a transient one only after `retryMillis`.
   */
  followLog(log: string, options: FollowLogOptions): AsyncGenerator<LogEntry, void> {
    return follow((fromIndex) => this.readLog(log, { ...options, fromIndex, waitMillis: FOLLOW_WAIT_MILLIS }), options);
  }

  /**
   * Streams events in order, each once. The WebSocket opens when the loop begins, and closes when it ends. If a node
   * fails or is stale, the subscription resumes at the next. The loop throws if no node accepts the subscription, or
   * none has served it for `retryMillis`.
   */
  subscribe(filter: Filter, options: SubscribeOptions): AsyncGenerator<Notification, void> {
    return new Subscription(this.#nodes, filter, options).events();
  }

  async #proveRecent<T extends { block: Header }>(
    about: About,
    options: VerifiedReadOptions,
    verify: (receipt: Uint8Array) => T,
  ): Promise<T> {
    const { minHeight = 0n, maxAgeMillis = 300_000n } = options;
    requireBigInt("minHeight", minHeight);
    requireBigInt("maxAgeMillis", maxAgeMillis);
    const oldest = BigInt(Date.now()) - maxAgeMillis;
    const proven = verify(await this.receipt(about, options));
    const { height, timeMillis } = proven.block;
    check("age", height >= minHeight, `it is of block ${height}, which is below ${minHeight}: ask another node`);
    check(
      "age",
      timeMillis >= oldest,
      `it is over ${maxAgeMillis} ms old: ask another node, or check this machine's clock`,
    );
    return proven;
  }

  #status(method: string, params: JsonObject, options: WaitOptions): Promise<Submission> {
    const isInconclusive = ({ status }: Submission) => ["pending", "pruned", "unknown"].includes(status);
    return withFailover(this.#nodes, { method, params, result: submission, isInconclusive, ...options });
  }
}
