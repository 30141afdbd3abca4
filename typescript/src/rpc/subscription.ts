import { base64Encode } from "@bufbuild/protobuf/wire";
import { bytesOf, toHex } from "../bytes.js";
import { wellFormed } from "../errors.js";
import type { JsonObject } from "../json.js";
import { addressOf } from "../keys.js";
import { anyObject, openObject, optional, uint31, uint63 } from "../shape.js";
import { TransportError } from "./errors.js";
import { readAnswer, timedOut, writeRequest, type Endpoint } from "./transport.js";

/** Which events to receive: see docs/reference/rpc.md, Subscriptions. `sender` is a public key or its address. */
export type Filter =
  | { topic: "blocks" | "finality" | "evidence" }
  | { topic: "decisions"; decision?: string }
  | { topic: "transactions"; sender: Uint8Array }
  | { topic: "events" | "calls"; module: string };

/** The place of an event among those of one filter. */
export interface Position {
  height: bigint;
  index: number;
}

/** An event of a final block, on the node's word. */
export interface Notification extends Position {
  event: JsonObject;
}

/** Begin with the block `fromHeight`, or resume `after` the last notification that you handled. */
export type SubscribeOptions = ({ fromHeight: bigint } | { after: Position }) & {
  /** How many unread events to hold; default 1,000. Later ones are fetched again once these are read. */
  bufferSize?: number;
  /** Ends the iteration, which throws the signal's reason. */
  signal?: AbortSignal;
};

/** The buffer is also full at this length of its messages, since a single one may have megabytes. */
const MAX_BUFFERED_LENGTH = 8 * 2 ** 20;

const incoming = openObject({ params: optional(openObject({ height: uint63, index: uint31, event: anyObject })) });

export async function* subscribe(
  endpoint: Endpoint,
  filter: Filter,
  options: SubscribeOptions,
): AsyncGenerator<Notification, void> {
  const { bufferSize = 1000, signal } = options;
  wellFormed(bufferSize >= 1, "bufferSize must be at least 1");
  let position = "after" in options ? options.after : { height: options.fromHeight, index: -1 };
  // The WebSocket API has no backpressure. So a full buffer ends its connection, and the next one resumes.
  while (true) {
    for await (const notification of untilFull(endpoint, filter, position, bufferSize, signal)) {
      position = { height: notification.height, index: notification.index };
      yield notification;
    }
  }
}

async function* untilFull(endpoint: Endpoint, filter: Filter, after: Position, capacity: number, signal?: AbortSignal) {
  // Node.js has a WebSocket of its own only from version 22.
  const Socket = globalThis.WebSocket ?? (await import("ws")).default;
  const { url, token, timeoutMillis } = endpoint;
  const protocols = token ? ["quorate", `bearer.${base64Encode(bytesOf(token), "url")}`] : [];
  const socket = new Socket(url.href.replace(/^http/, "ws"), protocols);
  const buffer: { notification: Notification; length: number }[] = [];
  let bufferedLength = 0;
  let ending: { error?: unknown } | undefined;
  let wake = () => {};

  // A quiet topic looks like a dead connection, unless the node is asked something.
  let awaitsAnswer = true;
  const heartbeat = setInterval(() => {
    if (awaitsAnswer) return end(timedOut(endpoint));
    awaitsAnswer = true;
    socket.send(writeRequest("chain.head", {}));
  }, timeoutMillis);

  function end(error?: unknown): void {
    if (ending) return;
    ending = { error };
    clearInterval(heartbeat);
    socket.onmessage = null;
    socket.close();
    wake();
  }

  function lost(what: string): void {
    end(new TransportError("unavailable", `the WebSocket to ${url.host} ${what}`));
  }

  const sender = "sender" in filter ? toHex(addressOf(filter.sender)) : undefined;
  socket.onopen = () => socket.send(writeRequest("subscribe", { ...filter, sender, fromHeight: after.height }));
  socket.onerror = () => lost("failed: check the URL, the token and, in a browser, the node's --rpc-origins");
  socket.onclose = ({ code }) => lost(`closed with status ${code}: subscribe again after the last event`);
  socket.onmessage = ({ data }) => {
    awaitsAnswer = false;
    try {
      const { params } = readAnswer(data, incoming);
      if (!params || !isAfter(params, after)) return;
      if (buffer.length >= capacity || bufferedLength >= MAX_BUFFERED_LENGTH) return end();
      buffer.push({ notification: params, length: data.length });
      bufferedLength += data.length;
      after = { height: params.height, index: params.index };
      wake();
    } catch (error) {
      end(error);
    }
  };

  const cancel = () => end();
  signal?.addEventListener("abort", cancel);
  try {
    while (true) {
      signal?.throwIfAborted();
      const next = buffer.shift();
      bufferedLength -= next?.length ?? 0;
      if (next) yield next.notification;
      else if (ending?.error) throw ending.error;
      else if (ending) return;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  } finally {
    signal?.removeEventListener("abort", cancel);
    end();
  }
}

function isAfter(a: Position, b: Position): boolean {
  return a.height > b.height || (a.height === b.height && a.index > b.index);
}
