import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { signatureText } from "../approvals/signature.js";
import { callOf, type Statement } from "../approvals/statement.js";
import { requireBigInt, requireBytes, requireText } from "../arguments.js";
import { bytesOf, toHex, type Content } from "../bytes.js";
import { decodeHeader, type Header } from "../consensus.js";
import { wellFormed } from "../errors.js";
import { CallSchema, VersionSchema, type VoteSignature } from "../gen/quorate/approvals_pb.js";
import type { Entry } from "../gen/quorate/kv_pb.js";
import { PositionSchema } from "../gen/quorate/log_pb.js";
import { requireGenesis, type Genesis } from "../genesis.js";
import type { JsonObject } from "../json.js";
import { requireFieldTypes } from "../protobuf.js";
import { verifyEntry, verifyKey } from "../receipt/answers.js";
import { requireLogName, type LogEntry, type LogRange, type OpenRangeQuery } from "../receipt/range.js";
import type { Proven } from "../receipt/verify.js";
import { anyObject, bytes, map, openObject, optional, uint63 } from "../shape.js";
import type { SignedTransaction } from "../transaction.js";
import { TransportError } from "./errors.js";
import { exchange, tryNodes, withFailover, type Call } from "./failover.js";
import { appendAll, type AppendOutcome, type NewEntry } from "./log-append.js";
import { follow, givenPosition } from "./log-follow.js";
import { readPage } from "./log-read.js";
import { appended, type Appended } from "./logs.js";
import { messageJson } from "./message-json.js";
import { Nodes, type NodeAddress } from "./nodes.js";
import type {
  AppendAllOptions,
  AppendOptions,
  CallOptions,
  ClientOptions,
  FindOptions,
  FollowLogOptions,
  ReadLogOptions,
  ReceiptOptions,
  VerifiedReadOptions,
  WaitOptions,
} from "./options.js";
import { recencyCheck } from "./recency.js";
import { submission, type Submission } from "./submission.js";
import { Subscription, type Filter, type Notification, type SubscribeOptions } from "./subscription.js";

/**
 * What a receipt is to prove. `policy` is a pin. With `expiryMillis`, it can prove that a transaction never executed.
 * With `content`, it also proves the sender and calls, but nodes and verifiers of 0.3.0 refuse that.
 */
export type About =
  | { policy: string; request: string }
  | { decision: string }
  | { key: string; table?: string }
  | OpenRangeQuery
  | { tx: string; expiryMillis?: bigint; content?: true };

const DEFAULT_WAIT_MILLIS = 30_000;
const MAX_CLOCK_LEAD_MILLIS = 60_000n;

const heightOfEffect = map(openObject({ height: uint63 }), ({ height }) => height);
const head = map(openObject({ header: map(bytes, decodeHeader) }), ({ header }) => header);

const found = openObject({ index: optional(uint63) });

function receiptCall(about: About, { pin, minHeight, consistency, signal }: ReceiptOptions): Call<Uint8Array> {
  const result = map(openObject({ receipt: bytes }), ({ receipt }) => receipt);
  return { method: "chain.receipt", params: { ...about, from: pin?.height, minHeight, consistency }, result, signal };
}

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

  constructor(nodes: NodeAddress | readonly NodeAddress[], options: ClientOptions = {}) {
    const { token, timeoutMillis = 30_000, genesis } = options;
    if (genesis !== undefined) requireGenesis(genesis);
    this.#nodes = new Nodes([nodes].flat(), token, timeoutMillis, genesis?.chainId);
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
  receipt(about: About, options: ReceiptOptions = {}): Promise<Uint8Array> {
    return withFailover(this.#nodes, receiptCall(about, options));
  }

  /**
   * Reads the key `MEMBER/NAME` without trusting the node. Without `entry`, its absence is proven. The node can choose
   * any block within `maxAgeMillis` and from `minHeight` on. If it fails or its receipt is refused, the next node is asked.
   * @throws `ReceiptRefusedError`
   */
  async getVerified(
    genesis: Genesis,
    key: string,
    options: VerifiedReadOptions = {},
  ): Promise<Proven<{ entry?: Entry }>> {
    requireText("the key", key);
    wellFormed(key.includes("/"), "write the key as MEMBER/NAME, so that the node cannot choose whose key is verified");
    return this.#proven(genesis, { key }, options, (receipt) => verifyKey(genesis, receipt, key, options.pin));
  }

  /** Asks one node after the other for a receipt that is genuine and recent. */
  #proven<T extends { block: Header }>(
    genesis: Genesis,
    about: About,
    options: VerifiedReadOptions,
    verify: (receipt: Uint8Array) => T,
  ): Promise<T> {
    requireGenesis(genesis);
    this.#nodes.verifiedChainId = genesis.chainId;
    const requireRecent = recencyCheck(options.minHeight, options.maxAgeMillis);
    const call = receiptCall(about, options);
    return tryNodes<T>(
      this.#nodes,
      { method: call.method, signal: call.signal, isProven: () => false },
      async (node) => {
        const proven = verify(await exchange(node, call));
        requireRecent(proven.block);
        return proven;
      },
    );
  }

  /**
   * Has a node sign an append to the log `MEMBER/NAME` or `@NAME`, and waits until it is final. **Check the outcome.**
   * If the answer is lost, an append with an id is repeated at the other nodes of the same member, and no other append
   * is repeated. An error has `outcomeUnknown` if the entry may have been appended nevertheless.
   */
  async appendLog(log: string, data: Content, options: AppendOptions = {}): Promise<Appended> {
    const { id, ifIndex, ifRevision, signal } = options;
    requireLogName(log);
    if (ifRevision !== undefined) requireBigInt("ifRevision", ifRevision);
    const params = {
      log,
      dataHex: toHex(bytesOf(data)),
      id,
      ifIndex,
      ifRevision,
      ifExists: options.ifExists || undefined,
    };
    return withFailover(this.#nodes, { method: "log.append", params, result: appended, isOncePerMember: !!id, signal });
  }

  /**
   * Appends entries in their order, and returns an outcome for each. All are checked before any is sent. They then travel
   * in batches of up to 256, between which entries of other writers may come. No entry gets into the log without all
   * before it, except after a conflict with an append that the node does not know yet. This needs a node of 0.6.0.
   * @throws `IncompleteAppendError`, which has the outcomes too
   */
  appendAll(log: string, entries: Iterable<NewEntry>, options: AppendAllOptions = {}): Promise<AppendOutcome[]> {
    return appendAll(this.#nodes, log, entries, options);
  }

  /**
   * Reads consecutive entries of the log `MEMBER/NAME` or `@NAME`. There are none only if it ends before the first one.
   * With `verify`, the result has the proven `block`.
   * @throws `HistoryChangedError`, `BehindPositionError`, `TrimmedError` or `ReceiptRefusedError`
   */
  async readLog(log: string, options: ReadLogOptions): Promise<LogRange & { block?: Header }> {
    return readPage(this.#nodes, log, givenPosition(options), options);
  }

  /**
   * Yields the entries of a log in order, each once, and waits for new ones. If a node fails, it continues at the next.
   * Each page must continue the position of the entry before it. The loop throws the errors of {@link readLog}, but a
   * transient one only after `retryMillis`, and no `BehindPositionError`.
   */
  followLog(log: string, options: FollowLogOptions): AsyncGenerator<LogEntry, void> {
    const nodes = this.#nodes;
    return follow(
      (after, waitMillis, limit) => readPage(nodes, log, after, { ...options, waitMillis, limit }),
      nodes.timeoutMillis,
      options,
    );
  }

  /**
   * The index of the entry that a member has appended with an id, or nothing. Pass it to {@link readLog} for the entry,
   * or to {@link receipt} for its receipt. With `verify`, either result is proven. This needs a node of 0.6.0.
   * @throws `ReceiptRefusedError`
   */
  async findInLog(log: string, id: string, options: FindOptions): Promise<bigint | undefined> {
    const { member, verify, minHeight, consistency, signal } = options;
    requireLogName(log);
    requireText("the id", id);
    requireText("the member", member);
    wellFormed(!member.includes("/"), "the name of a member has no slash");
    if (verify !== undefined) {
      const row = { table: "log/ids", key: `${log}/${member}/${id}` };
      const { entry } = await this.#proven(verify.genesis, row, { ...options, ...verify }, (receipt) =>
        verifyEntry(verify.genesis, receipt, { ...row, schema: PositionSchema }, verify.pin),
      );
      if (entry) return entry.index;
    }
    // Even after a proof of absence, because the node refuses a misspelt log or member.
    const params = { log, id, member, minHeight, consistency };
    const { index } = await withFailover(this.#nodes, { method: "log.find", params, result: found, signal });
    return verify === undefined ? index : undefined;
  }

  /**
   * Streams events in order, each once. The WebSocket opens when the loop begins, and closes when it ends. If a node
   * fails or is stale, the subscription resumes at the next. The loop throws if no node accepts the subscription, or
   * none has served it for `retryMillis`. It throws `HistoryChangedError` at a node of another chain than the first.
   */
  subscribe(filter: Filter, options: SubscribeOptions): AsyncGenerator<Notification, void> {
    return new Subscription(this.#nodes, filter, options).events();
  }

  #status(method: string, params: JsonObject, options: WaitOptions): Promise<Submission> {
    const isInconclusive = ({ status }: Submission) => ["pending", "pruned", "unknown"].includes(status);
    return withFailover(this.#nodes, { method, params, result: submission, isInconclusive, ...options });
  }
}
