import { toHex } from "../bytes.js";
import { decodeHeader, type Header } from "../consensus.js";
import { QuorateError, wellFormed } from "../errors.js";
import { stringifyJson, type JsonObject } from "../json.js";
import type { Pin } from "../receipt/verify.js";
import { anyObject, bytes, map, openObject, type Shape } from "../shape.js";
import type { SignedTransaction } from "../transaction.js";
import { submission, type Submission } from "./submission.js";
import { subscribe, type Filter, type Notification, type SubscribeOptions } from "./subscription.js";
import { post, readAnswer, writeRequest, type Endpoint } from "./transport.js";

/** How to call a node. */
export interface ClientOptions {
  /** An RPC token of this node. Beyond loopback, send it only over HTTPS. */
  token?: string;
  /** How long an answer may take, in addition to `waitMillis`; default 30,000. */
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

/** Options of {@link Client.receipt}. */
export interface ReceiptOptions extends CallOptions {
  /** The pin with which the receipt will be verified. */
  pin?: Pin;
  /** A block that the node must have, such as that of a write at another node. */
  minHeight?: bigint;
  /** See docs/concepts/consistency.md; default `bounded`. */
  consistency?: "bounded" | "stale" | "linearizable";
}

/** What a receipt is to prove. With `expiryMillis`, it can prove that a transaction never executed. */
export type About = { decision: string } | { key: string; table?: string } | { tx: string; expiryMillis?: bigint };

const DEFAULT_WAIT_MILLIS = 30_000;
const MAX_CLOCK_LEAD_MILLIS = 60_000n;

/**
 * Calls one node, whose answers are unproven until you verify a receipt. Requests throw `RpcError` or `TransportError`,
 * and are never retried automatically.
 */
export class Client {
  readonly #endpoint: Endpoint;

  constructor(url: string, { token, timeoutMillis = 30_000 }: ClientOptions = {}) {
    wellFormed(/^https?:\/\//.test(url), "the node's URL must begin with http:// or https://");
    this.#endpoint = { url: new URL(url), token: token?.trim(), timeoutMillis };
  }

  /** Calls any method of docs/reference/rpc.md. Integers in the result are `bigint`s. */
  call(method: string, params: JsonObject = {}, options?: CallOptions): Promise<JsonObject> {
    return this.#request(method, params, anyObject, options);
  }

  /** The node's latest final header. It is unproven, so do not use it as a pin. */
  async head(options?: CallOptions): Promise<Header> {
    const { header } = await this.#request("chain.head", {}, openObject({ header: map(bytes, decodeHeader) }), options);
    return header;
  }

  /** An expiry for a new transaction (encodings.md, Submitting). The lifetime must be under an hour. */
  async expiry(lifetimeMillis = 120_000, options?: CallOptions): Promise<bigint> {
    const { timeMillis } = await this.head(options);
    const now = BigInt(Date.now());
    if (timeMillis > now + MAX_CLOCK_LEAD_MILLIS) {
      throw new QuorateError("the node's time is over a minute ahead: set this machine's clock, or use another node");
    }
    return (timeMillis > now ? timeMillis : now) + BigInt(lifetimeMillis);
  }

  /** Submits a transaction and waits for it. **Check the status.** It is safe to repeat this at any node. */
  submit(transaction: SignedTransaction, options: WaitOptions = {}): Promise<Submission> {
    const { waitMillis = DEFAULT_WAIT_MILLIS, signal } = options;
    const params = { transaction: toHex(transaction.bytes), waitMillis };
    return this.#request("tx.submit", params, submission, { waitMillis, signal });
  }

  /** Waits for a transaction without submitting it. */
  wait({ id, expiryMillis }: Omit<SignedTransaction, "bytes">, options: WaitOptions = {}): Promise<Submission> {
    const { waitMillis = DEFAULT_WAIT_MILLIS, signal } = options;
    const params = { id, expiryMillis, timeoutMillis: waitMillis };
    return this.#request("tx.wait", params, submission, { waitMillis, signal });
  }

  /** Fetches an unverified receipt, as the text of a JSON file. */
  receipt(about: About, { pin, minHeight, consistency, signal }: ReceiptOptions = {}): Promise<string> {
    const params = { ...about, from: pin?.height, minHeight, consistency };
    return this.#request("chain.receipt", params, map(anyObject, stringifyJson), { signal });
  }

  /**
   * Streams events in order. The WebSocket opens when the loop begins, and closes when it ends. If the connection is
   * lost, the loop gets the buffered events and then a `TransportError`: subscribe again `after` the last one.
   */
  subscribe(filter: Filter, options: SubscribeOptions): AsyncGenerator<Notification, void> {
    return subscribe(this.#endpoint, filter, options);
  }

  async #request<T>(method: string, params: JsonObject, result: Shape<T>, options: WaitOptions = {}): Promise<T> {
    const timeoutMillis = this.#endpoint.timeoutMillis + (options.waitMillis ?? 0);
    const answer = await post({ ...this.#endpoint, timeoutMillis }, writeRequest(method, params), options.signal);
    return readAnswer(answer, openObject({ result })).result;
  }
}
