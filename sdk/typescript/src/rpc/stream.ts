// One WebSocket with one subscription (rpc.md, Subscriptions).
import { base64Encode } from "@bufbuild/protobuf/wire";
import { bytesOf } from "../bytes.js";
import type { JsonObject } from "../json.js";
import { anyObject, boolean, hex32, openObject, optional, text, uint31, uint63, type Shape } from "../shape.js";
import { openWebSocket } from "./connection.js";
import { Diagnosis } from "./diagnosis.js";
import { TransportError } from "./errors.js";
import type { Endpoint } from "./nodes.js";
import { currentToken } from "./token.js";
import { newRequestId, readAnswer, urlOf, writeRequest } from "./transport.js";

export type Message =
  | { kind: "accepted"; chainId: string }
  | { kind: "event"; height: bigint; index: number; event: JsonObject }
  | { kind: "progress"; nextHeight: bigint; height: bigint; stale: boolean };

export interface StreamOptions {
  /** The parameters of `subscribe`. */
  params: JsonObject;
  /** Events that were delivered before take no room in the buffer, or else they could fill it on every connection. */
  isNew(event: { height: bigint; index: number }): boolean;
  /** Gets the chain that the node names when it accepts. If this throws, the stream ends with that error. */
  checkChain(chainId: string): void;
  bufferSize: number;
  signal?: AbortSignal;
}

/** The buffer is also full at this length of its messages, since a single one may have megabytes. */
const MAX_BUFFERED_LENGTH = 8 * 2 ** 20;
/** A node reports progress at least this often. */
const PROGRESS_INTERVAL_MILLIS = 5000;

const envelope = openObject({ method: optional(text), result: optional(openObject({ chainId: hex32 })) });
const event = openObject({ params: openObject({ height: uint63, index: uint31, event: anyObject }) });
const progress = openObject({ params: openObject({ nextHeight: uint63, height: uint63, stale: boolean }) });

/** A later release may add other notifications. */
const incoming: Shape<Message | undefined> = (json, path) => {
  const { method, result } = envelope(json, path);
  if (method === "subscription") return { kind: "event", ...event(json, path).params };
  if (method === "progress") return { kind: "progress", ...progress(json, path).params };
  return result && { kind: "accepted", chainId: result.chainId };
};

/**
 * The WebSocket API has no backpressure, so a full buffer closes the connection, and the stream then ends normally
 * after the buffered messages. If the connection fails, the stream throws after them.
 */
export async function* stream(endpoint: Endpoint, options: StreamOptions): AsyncGenerator<Message, void> {
  const { params, isNew, checkChain, bufferSize, signal } = options;
  const { timeoutMillis, contact } = endpoint;
  const token = await currentToken(endpoint.token ?? "", timeoutMillis, signal);
  const requestId = newRequestId();
  const request = writeRequest(requestId, "subscribe", params);
  const protocols = token ? ["quorate", `bearer.${base64Encode(bytesOf(token), "url")}`] : [];
  const diagnosis = new Diagnosis(endpoint);
  const opening = new AbortController();
  const socket = openWebSocket(urlOf(endpoint), protocols, opening.signal, (status) => lost(diagnosis.status(status)));
  const buffer: { message: Message; length: number }[] = [];
  let bufferedEvents = 0;
  let bufferedLength = 0;
  let ending: { error?: unknown } | undefined;
  let wake = () => {};
  let silence: ReturnType<typeof setTimeout> | undefined;

  function expectMessageWithin(millis: number): void {
    clearTimeout(silence);
    silence = setTimeout(() => end(diagnosis.timeout(millis)), millis);
  }

  function end(error?: unknown): void {
    if (ending) return;
    ending = { error };
    clearTimeout(silence);
    socket.onmessage = null;
    socket.close();
    opening.abort();
    wake();
  }

  /** Once a node has answered, even a refusal is transient, so that the subscription outlasts that of a proxy. */
  function lost(cause: TransportError): void {
    if (cause.transient || !contact.hasAnswered) return end(cause);
    end(Object.assign(new TransportError("unavailable", cause.message, { cause }), { node: cause.node }));
  }

  function add(message: Message, length: number): void {
    if (message.kind === "event") {
      if (!isNew(message)) return;
      if (bufferedEvents >= bufferSize || bufferedLength >= MAX_BUFFERED_LENGTH) return end();
      bufferedEvents++;
      bufferedLength += length;
    } else if (buffer.length > 0 && buffer.at(-1)!.message.kind !== "event") {
      // Only the latest of these matters, so they cannot fill the buffer.
      buffer.pop();
    }
    buffer.push({ message, length });
    wake();
  }

  expectMessageWithin(timeoutMillis);
  socket.onopen = () => socket.send(request);
  socket.onerror = (event) => ending || lost(diagnosis.connection((event as { error?: unknown }).error));
  socket.onclose = ({ code }) => lost(diagnosis.closed(code));
  socket.onmessage = ({ data }) => {
    expectMessageWithin(PROGRESS_INTERVAL_MILLIS + timeoutMillis);
    try {
      const message = readAnswer(endpoint, data, requestId, incoming);
      if (message?.kind === "accepted") checkChain(message.chainId);
      if (message) add(message, data.length);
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
      if (next?.message.kind === "event") {
        bufferedEvents--;
        bufferedLength -= next.length;
      }
      if (next) yield next.message;
      else if (ending?.error) throw ending.error;
      else if (ending) return;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  } finally {
    signal?.removeEventListener("abort", cancel);
    end();
  }
}
