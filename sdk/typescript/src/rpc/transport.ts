import { MIB, type Content } from "../bytes.js";
import { messageOf, wellFormed } from "../errors.js";
import { parseJson, stringifyJson, type JsonObject } from "../json.js";
import { anyObject, int32, openObject, optional, text, type Shape } from "../shape.js";
import { send, type Reply } from "./connection.js";
import { Diagnosis } from "./diagnosis.js";
import { RequestError, RpcError, TransportError } from "./errors.js";
import type { Endpoint } from "./nodes.js";
import { currentToken } from "./token.js";

/** The URL of a request or a WebSocket. See rpc.md, Naming the chain and Lean answers. */
export function urlOf({ url, chainId, lean }: Endpoint): URL {
  const address = new URL(url);
  if (chainId !== undefined) address.search += `${address.search && "&"}chainId=${chainId}`;
  if (lean) address.search += `${address.search && "&"}lean=true&bytes=base64`;
  return address;
}

/** The longest result that a node sends, and room for its envelope. */
const MAX_ANSWER_BYTES = 17 * MIB;

const failure = openObject({ error: optional(openObject({ code: int32, message: text, data: optional(anyObject) })) });

/** It is random, so that the answer to a request of another call or process cannot pass for this one's. */
export function newRequestId(): string {
  return Math.random().toString(36).slice(2);
}

export function writeRequest(id: string, method: string, params: JsonObject): string {
  return stringifyJson({ jsonrpc: "2.0", id, method, params });
}

/** Reads the answer to a request, or a notification. */
export function readAnswer<T>(endpoint: Endpoint, content: Content, requestId: string, shape: Shape<T>): T {
  let json, error;
  try {
    json = anyObject(parseJson(content, MAX_ANSWER_BYTES), "answer");
    ({ error } = failure(json, "answer"));
    wellFormed(error || "result" in json || "method" in json, "it has no result");
  } catch (cause) {
    throw new Diagnosis(endpoint).noNode(`does not answer in JSON-RPC (${messageOf(cause)})`, cause);
  }
  endpoint.contact.hasAnswered = true;
  // A node that refuses a request without reading it names no id.
  if ((json.id ?? requestId) !== requestId) {
    throw new TransportError("malformed", "this answers another request: check any proxy in front of the node");
  }
  if (error) throw new RpcError(error.code, error.message, error.data);
  try {
    return shape(json, "answer");
  } catch (cause) {
    if (cause instanceof RequestError) throw cause;
    throw new TransportError("malformed", `${messageOf(cause)}: check that the URL is a node's RPC port`, { cause });
  }
}

export async function post(endpoint: Endpoint, body: string, signal?: AbortSignal): Promise<Uint8Array> {
  const { timeoutMillis } = endpoint;
  const token = await currentToken(endpoint.token ?? "", timeoutMillis, signal);
  signal?.throwIfAborted();
  // rpc.md, Timeouts.
  const url = urlOf(endpoint);
  url.search += `${url.search && "&"}timeoutMillis=${Math.ceil(timeoutMillis)}`;
  const diagnosis = new Diagnosis(endpoint);
  const request = new AbortController();
  const cancel = () => request.abort(signal?.reason);
  const timer = setTimeout(() => request.abort(diagnosis.timeout(timeoutMillis)), timeoutMillis);
  signal?.addEventListener("abort", cancel);
  try {
    const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
    const { status, read } = await send(url, headers, body, request.signal);
    if (status < 200 || status >= 300) throw diagnosis.status(status);
    return await readBounded(read);
  } catch (cause) {
    request.signal.throwIfAborted();
    request.abort(); // Releases the connection of an unread body.
    throw cause instanceof TransportError ? cause : diagnosis.connection(cause);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", cancel);
  }
}

async function readBounded(read: Reply["read"]): Promise<Uint8Array> {
  const chunks = [];
  let size = 0;
  for (let chunk = await read(); chunk?.value; chunk = await read()) {
    size += chunk.value.length;
    if (size > MAX_ANSWER_BYTES) throw new TransportError("malformed", "the answer is too long: ask for less");
    chunks.push(chunk.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
