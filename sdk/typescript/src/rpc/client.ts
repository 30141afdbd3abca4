import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { signatureText } from "../approvals/signature.js";
import { callOf, type Statement } from "../approvals/statement.js";
import { requireBigInt, requireBytes, requireId, requireInteger, requireObject, requireText } from "../arguments.js";
import type { Content } from "../bytes.js";
import { decodeHeader, type Header } from "../consensus.js";
import { wellFormed } from "../errors.js";
import { CallSchema, VersionSchema, type VoteSignature } from "../gen/quorate/approvals_pb.js";
import type { Entry } from "../gen/quorate/kv_pb.js";
import { requireGenesis, type Genesis } from "../genesis.js";
import type { JsonObject } from "../json.js";
import { requireFieldTypes } from "../protobuf.js";
import { verifyKey } from "../receipt/answers.js";
import { requireLogName, type LogEntry, type LogRange } from "../receipt/range.js";
import type { Proven } from "../receipt/verify.js";
import { anyObject, bytes, map, openObject, uint63 } from "../shape.js";
import type { SignedTransaction } from "../transaction.js";
import { checkOptions } from "./check-options.js";
import { TransportError } from "./errors.js";
import { withFailover, type Call } from "./failover.js";
import { appendAll, appendOne, type AppendOutcome } from "./log-append.js";
import { findInLog } from "./log-find.js";
import { follow, givenPosition } from "./log-follow.js";
import { readPage } from "./log-read.js";
import { logTerms, type Appended, type LogTerms } from "./logs.js";
import { messageJson } from "./message-json.js";
import { openProducer, type NamedProducer } from "./named-producer.js";
import type { NewEntry } from "./new-entry.js";
import { Nodes, type NodeAddress } from "./nodes.js";
import type {
  AppendAllOptions,
  AppendOptions,
  CallOptions,
  ClientOptions,
  FindOptions,
  FollowLogOptions,
  OpenProducerOptions,
  ReadLogOptions,
  ReceiptOptions,
  VerifiedReadOptions,
  WaitOptions,
} from "./options.js";
import type { Params } from "./params.js";
import { prove, receiptCall, requireOwnChain, type About } from "./proving.js";
import { submission, type Submission } from "./submission.js";
import { Subscription, type Filter, type Notification, type SubscribeOptions } from "./subscription.js";

const DEFAULT_WAIT_MILLIS = 30_000;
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
 * Calls nodes. With a genesis, it proves what they say of the entries of logs. Other answers are unproven until you
 * verify a receipt. It stays with one node until that is unreachable, stale or overloaded, and then tries the next,
 * unless this could apply a change twice. A request tries each node at most once, and then throws a `RequestError`.
 */
export class Client {
  readonly #nodes: Nodes;

  constructor(nodes: NodeAddress | readonly NodeAddress[], options: ClientOptions = {}) {
    checkOptions(options);
    const { token, tokenFile, timeoutMillis = 30_000, genesis, trustedNetwork } = options;
    this.#nodes = new Nodes([nodes].flat(), { token, tokenFile }, timeoutMillis, genesis, trustedNetwork);
  }

  /** Calls any method of docs/reference/rpc.md. Integers in the result are `bigint`s. */
  async call(method: string, params: JsonObject = {}, options: CallOptions = {}): Promise<JsonObject> {
    requireText("the method", method);
    requireObject("the argument with the parameters", params);
    return this.#request({ method, params, result: anyObject, isPlain: true }, options);
  }

  /** The node's latest final header. It is unproven, so do not use it as a pin. */
  head(options: CallOptions = {}): Promise<Header> {
    return this.#request({ method: "chain.head", params: {}, result: head }, options);
  }

  /** An expiry for a new transaction (encodings.md, Submitting). The lifetime must be under an hour. */
  async expiry(lifetimeMillis = 120_000, options: CallOptions = {}): Promise<bigint> {
    requireInteger("lifetimeMillis", lifetimeMillis, 0, 3_600_000);
    const now = await this.#request({ method: "chain.head", params: {}, result: currentTime }, options);
    return now + BigInt(lifetimeMillis);
  }

  /** Submits a transaction and waits for it. **Check the status.** It is safe to repeat this at any node. */
  async submit(transaction: SignedTransaction, options: WaitOptions = {}): Promise<Submission> {
    requireBytes("the field bytes of the transaction", transaction?.bytes);
    return this.#status("tx.submit", (waitMillis) => ({ transaction: transaction.bytes, waitMillis }), options);
  }

  /** Waits for a transaction without submitting it. */
  async wait(transaction: Omit<SignedTransaction, "bytes">, options: WaitOptions = {}): Promise<Submission> {
    requireId("the id of the transaction", transaction?.id);
    const { id, expiryMillis } = transaction;
    requireBigInt("the expiry of the transaction", expiryMillis);
    return this.#status("tx.wait", (timeoutMillis) => ({ id, expiryMillis, timeoutMillis }), options);
  }

  /** Has a node publish the first version of a policy of its member, which needs the scope `admin`. Returns the height. */
  async publishPolicy(version: MessageInitShape<typeof VersionSchema>, options: CallOptions = {}): Promise<bigint> {
    requireFieldTypes(VersionSchema, version);
    const call = messageJson(CallSchema, create(CallSchema, { kind: { case: "publish", value: version } }));
    return this.#request({ method: "approvals.send", params: { call }, result: heightOfEffect }, options);
  }

  /**
   * Has a node send a signed statement at the cost of its member, and returns the height of a block that has its effect.
   * The chain accepts a statement at most once, so a repetition does no harm, although the node may refuse it.
   */
  async relay(statement: Statement, signature: VoteSignature, options: CallOptions = {}): Promise<bigint> {
    const params = { call: messageJson(CallSchema, callOf(statement)), signature: signatureText(signature) };
    return this.#request({ method: "approvals.relay", params, result: heightOfEffect }, options);
  }

  /** Fetches an unverified receipt, as the content of a receipt file. */
  async receipt(about: About, options: ReceiptOptions = {}): Promise<Uint8Array> {
    requireObject("the subject of the receipt", about);
    checkOptions(options);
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
    requireGenesis(genesis);
    checkOptions(options);
    requireOwnChain(this.#nodes, genesis);
    return prove(this.#nodes, { key }, options, (receipt) => verifyKey(genesis, receipt, key, options.pin));
  }

  /**
   * Has a node sign an append to the log `MEMBER/NAME`, `MEMBER/+NAME` or `@NAME`, and waits until it is final. **Check the outcome.**
   * If the answer is lost, the append is repeated at the other nodes of the same member. An error has `outcomeUnknown` if
   * the entry may have been appended nevertheless. If you gave no id, repeat the append with the error's `id`.
   * With a genesis, the outcome is proven, except for `height`, `txId`, `created`, and whether it was a repetition.
   * @throws `UnprovenAppendError`
   */
  appendLog(log: string, data: Content, options: AppendOptions = {}): Promise<Appended> {
    return appendOne(this.#nodes, log, data, options);
  }

  /**
   * Appends entries in their order, and returns an outcome for each. All are checked before any is sent. They then travel
   * in batches of up to 4,096, each of which is proven like one append. Entries of other writers may come between them.
   * No entry gets into the log without all before it, except after a conflict with an append that the node does not know
   * yet. If no entry has an id, up to four batches are under way at once.
   * @throws `IncompleteAppendError`, which has the outcomes too
   */
  appendAll(log: string, entries: Iterable<NewEntry>, options: AppendAllOptions = {}): Promise<AppendOutcome[]> {
    return appendAll(this.#nodes, log, entries, options);
  }

  /**
   * Creates a named producer of the node's member, or takes it over from any earlier process, whose appends then fail with
   * `PRODUCER_FENCED`. It needs version 3 of the module. With a genesis, its last number is proven.
   * @param name - 1 to 256 of the characters `A-Z a-z 0-9 . _ -`
   */
  openProducer(log: string, name: string, options: OpenProducerOptions = {}): Promise<NamedProducer> {
    return openProducer(this.#nodes, log, name, options);
  }

  /**
   * Reads consecutive entries of the log `MEMBER/NAME` or `@NAME`. There are none only if it ends before the first one.
   * With `entryKey`, it reads only those with that key. Pass `next` as `fromIndex` to go on. If it is verified, the result
   * has the proven `block`. An entry of the private log `MEMBER/+NAME` has its plain text, unless it is `sealed`.
   * @throws `HistoryChangedError`, `BehindPositionError`, `TrimmedError` or `ReceiptRefusedError`
   */
  async readLog(log: string, options: ReadLogOptions): Promise<LogRange & { next: bigint; block?: Header }> {
    checkOptions(options);
    const { entryKey, fromIndex, after } = options;
    wellFormed(entryKey === undefined || after === undefined, "a read by key cannot check a position: pass fromIndex");
    const position = entryKey !== undefined && fromIndex === undefined ? undefined : givenPosition(options);
    const page = await readPage(this.#nodes, log, position, options);
    const end = position && position.index > page.newest ? position.index : page.newest;
    return { ...page, next: (page.entries.at(-1)?.index ?? end) + 1n };
  }

  /**
   * Yields the entries of a log in order, each once, and waits for new ones. If a node fails, it continues at the next.
   * Each page must continue the position of the entry before it. The loop throws the errors of {@link readLog}, but a
   * transient one only after `retryMillis`, and no `BehindPositionError`.
   */
  followLog(log: string, options: FollowLogOptions): AsyncGenerator<LogEntry, void> {
    return follow(this.#nodes, log, options);
  }

  /** The bounds, members and retention time of a log, **without proof**. */
  async logTerms(log: string, options: Omit<ReceiptOptions, "pin"> = {}): Promise<LogTerms> {
    requireLogName(log);
    checkOptions(options);
    const { minHeight, consistency, signal } = options;
    const params = { log, minHeight, consistency };
    return withFailover(this.#nodes, { method: "log.get", params, result: logTerms, signal });
  }

  /**
   * The index of the entry that a member has appended with an id, or nothing. Pass it to {@link readLog} for the entry,
   * or to {@link receipt} for its receipt. With a genesis, an index is proven while the log has that entry. Once version 3
   * of the module has appended to the log, any other result is the node's word.
   * @throws `ReceiptRefusedError`
   */
  findInLog(log: string, id: string, options: FindOptions): Promise<bigint | undefined> {
    return findInLog(this.#nodes, log, id, options);
  }

  /**
   * Streams events in order, each once. The WebSocket opens when the loop begins, and closes when it ends. If a node
   * fails or is stale, the subscription resumes at the next. The loop throws if no node accepts the subscription, or
   * none has served it for `retryMillis`. It throws `HistoryChangedError` at a node of another chain than the first.
   */
  subscribe(filter: Filter, options: SubscribeOptions): AsyncGenerator<Notification, void> {
    return new Subscription(this.#nodes, filter, options).events();
  }

  async #request<T>(call: Call<T>, options: CallOptions): Promise<T> {
    checkOptions(options);
    return withFailover(this.#nodes, { ...call, signal: options.signal });
  }

  #status(method: string, paramsFor: (waitMillis: number) => Params, options: WaitOptions): Promise<Submission> {
    checkOptions(options);
    const { waitMillis = DEFAULT_WAIT_MILLIS, signal } = options;
    const isInconclusive = ({ status }: Submission) => ["pending", "pruned", "unknown"].includes(status);
    const params = paramsFor(waitMillis);
    return withFailover(this.#nodes, { method, params, result: submission, isInconclusive, waitMillis, signal });
  }
}
