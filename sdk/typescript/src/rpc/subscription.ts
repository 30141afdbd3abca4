import { requireBigInt, requireBytes, requireObject, requireText, requireType } from "../arguments.js";
import { toHex } from "../bytes.js";
import { HistoryChangedError, otherChain, wellFormed } from "../errors.js";
import type { JsonObject } from "../json.js";
import { addressOf } from "../keys.js";
import { checkOptions } from "./check-options.js";
import { RequestError, RpcCode, RpcError } from "./errors.js";
import { mostHopeful } from "./failover.js";
import { blame, type Endpoint, type Nodes } from "./nodes.js";
import { Outage } from "./outage.js";
import { stream, type Message } from "./stream.js";

/** Which events to receive: see docs/reference/rpc.md, Subscriptions. `sender` is a public key or its address. */
export type Filter =
  | { topic: "blocks" | "finality" | "evidence" }
  | { topic: "decisions"; decision?: string }
  | { topic: "transactions"; sender: Uint8Array }
  | { topic: "events" | "calls"; module: string };

/** A place among the events of one filter. The index -1 is the place before the first event of a block. */
export interface Position {
  height: bigint;
  index: number;
}

/** An event of a final block, on the node's word. */
export interface Notification extends Position {
  event: JsonObject;
}

/** How far a subscription has come, on the node's word. The loop has handled all events up to this position. */
export interface Progress extends Position {
  /** Whether the node's newest block is too old, so that there may be events that it does not know of. */
  stale: boolean;
  /** The URL of the node. */
  node: string;
}

/** Begin with the block `fromHeight`, or resume `after` the last notification or progress that you handled. */
export type SubscribeOptions = ({ fromHeight: bigint } | { after: Position }) & {
  /** Called between the events, about every five seconds, even if there are none. The loop waits for its promise. */
  onProgress?: (progress: Progress) => unknown;
  /** How long to keep trying while every node is unreachable or stale; default 60,000. It may be `Infinity`. */
  retryMillis?: number;
  /** How many unread events to hold; default 1,000. Later ones are fetched again once these are read. */
  bufferSize?: number;
  /** Ends the iteration, which throws the signal's reason. */
  signal?: AbortSignal;
};

/** Follows one filter across connections and nodes. */
export class Subscription {
  readonly #nodes: Nodes;
  readonly #params: JsonObject;
  readonly #options: SubscribeOptions;
  #position: Position;
  /** Who claims that the chain has reached the position. Nobody does for `fromHeight`, which may be in the future. */
  #source: string | undefined;
  /** The first chain that a node has named. Heights mean nothing on another. */
  #chainId: string | undefined;
  #wasAccepted = false;
  #outage: Outage | undefined;

  constructor(nodes: Nodes, filter: Filter, options: SubscribeOptions) {
    requireObject("the filter", filter);
    requireText("the topic", filter.topic);
    checkOptions(options);
    // That topic resumes at an index, and this class at a height.
    wellFormed((filter.topic as string) !== "log", "subscribe does not support the topic log: use followLog");
    if ("sender" in filter) requireBytes("the sender", filter.sender);
    if ("after" in options) requireObject("after", options.after);
    const { height, index } = "after" in options ? options.after : { height: options.fromHeight, index: -1 };
    requireBigInt("the height at which to begin", height);
    requireType(Number.isInteger(index), "the index of the position", index, "an integer as a number");
    this.#nodes = nodes;
    this.#params = { ...filter, sender: "sender" in filter ? toHex(addressOf(filter.sender)) : undefined };
    this.#options = options;
    this.#position = { height, index };
    this.#source = "after" in options ? "the option after" : undefined;
  }

  async *events(): AsyncGenerator<Notification, void> {
    const { retryMillis = 60_000, signal } = this.#options;
    while (true) {
      const failures = new Map<Endpoint, RequestError>();
      for (const node of this.#nodes.inFailoverOrder()) {
        const failure = yield* this.#untilFailure(node);
        this.#nodes.avoid(node);
        // This node has served the subscription, so the earlier failures of the others may be long past.
        if (!this.#outage) failures.clear();
        this.#outage ??= new Outage();
        failures.set(node, blame(failure, node));
      }
      const outage = this.#outage!;
      if (failures.size === this.#nodes.inFailoverOrder().length) {
        const failure = mostHopeful([...failures.values()]);
        // A browser does not say why it could not connect, so a wrong URL or token would otherwise be retried.
        if (!failure.transient || !this.#wasAccepted || outage.hasLasted(retryMillis)) throw failure;
      }
      await outage.pause(signal);
    }
  }

  /** Delivers the events of one node, and returns why it can deliver no more. */
  async *#untilFailure(node: Endpoint): AsyncGenerator<Notification, RequestError> {
    const { bufferSize = 1000, onProgress, signal } = this.#options;
    const isNew = (event: Position) => isAfter(event, this.#position);
    const checkChain = (chainId: string) => {
      this.#chainId ??= chainId;
      if (chainId !== this.#chainId) throw new HistoryChangedError(otherChain(node.url.host, this.#chainId));
    };
    while (true) {
      signal?.throwIfAborted();
      const params = { ...this.#params, fromHeight: this.#position.height };
      const messages = stream(node, { params, isNew, checkChain, bufferSize, signal });
      try {
        while (true) {
          // Only the node's errors are failures. Those of `onProgress` end the loop, whatever their type.
          const { value: message } = await messages.next().catch(asFailure);
          if (message instanceof RequestError) return message;
          if (!message) break;
          this.#wasAccepted = true;
          if (message.kind === "event" && this.#advance(message, node)) {
            this.#outage = undefined;
            yield { ...this.#position, event: message.event };
          } else if (message.kind === "progress") {
            this.#advance({ height: message.nextHeight, index: -1 }, node);
            await onProgress?.({ ...this.#position, stale: message.stale, node: node.url.href });
            const failure = this.#judge(message, node);
            if (failure) return failure;
            this.#outage = undefined;
          }
        }
      } finally {
        await messages.return();
      }
    }
  }

  /** False if the subscription has been there already. */
  #advance({ height, index }: Position, node: Endpoint): boolean {
    if (!isAfter({ height, index }, this.#position)) return false;
    this.#position = { height, index };
    this.#source = node.url.host;
    return true;
  }

  /** Why to leave a node that has sent all the events that it has. */
  #judge({ height, stale }: Extract<Message, { kind: "progress" }>, { url }: Endpoint): RequestError | undefined {
    const needed = this.#position.height - 1n;
    if (height > needed) return undefined;
    if (stale) {
      const remedy = "use another node, or check whether the chain has halted";
      return new RpcError(RpcCode.STALE, `${url.host} has no recent block after block ${height}: ${remedy}`);
    }
    if (height === needed || !this.#source) return undefined;
    // A position that a dishonest node has invented would otherwise make the subscription wait for ever.
    const problem = `${url.host} is at block ${height}, but according to ${this.#source} block ${needed} is final`;
    return new RpcError(RpcCode.STALE, `${problem}: if no node has that block, subscribe from an earlier position`);
  }
}

function asFailure(error: unknown): { value: RequestError } {
  if (error instanceof RequestError) return { value: error };
  throw error;
}

function isAfter(a: Position, b: Position): boolean {
  return a.height > b.height || (a.height === b.height && a.index > b.index);
}
