import { MIB, type Content } from "../bytes.js";
import { messageOf } from "../errors.js";
import { parseJson, stringifyJson, type JsonObject } from "../json.js";
import { anyObject, int32, openObject, optional, text, type Shape } from "../shape.js";
import { RequestError, RpcError, TransportError } from "./errors.js";

export interface Endpoint {
  url: URL;
  token?: string;
  timeoutMillis: number;
}

/** The longest result that a node sends, and room for its envelope. */
const MAX_ANSWER_BYTES = 17 * MIB;

const failure = openObject({ error: optional(openObject({ code: int32, message: text, data: optional(anyObject) })) });

/** No connection has two calls in flight, so the id can be constant. */
export function writeRequest(method: string, params: JsonObject): string {
  return stringifyJson({ jsonrpc: "2.0", id: 1, method, params });
}

export function readAnswer<T>(content: Content, shape: Shape<T>): T {
  try {
    const json = parseJson(content, MAX_ANSWER_BYTES);
    const { error } = failure(json, "answer");
    if (error) throw new RpcError(error.code, error.message, error.data);
    return shape(json, "answer");
  } catch (cause) {
    if (cause instanceof RequestError) throw cause;
    throw new TransportError("malformed", `${messageOf(cause)}: check that the URL is a node's RPC port`, { cause });
  }
}

export function timedOut({ url, timeoutMillis }: Endpoint): TransportError {
  return new TransportError("timeout", `${url.host} did not answer in ${timeoutMillis} ms: retry, or use another node`);
}

export async function post(endpoint: Endpoint, body: string, signal?: AbortSignal): Promise<Uint8Array> {
  signal?.throwIfAborted();
  const { url, token, timeoutMillis } = endpoint;
  const request = new AbortController();
  const cancel = () => request.abort(signal?.reason);
  const timer = setTimeout(() => request.abort(timedOut(endpoint)), timeoutMillis);
  signal?.addEventListener("abort", cancel);
  try {
    const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
    const response = await fetch(url, { method: "POST", headers, body, signal: request.signal });
    if (!response.ok) throw httpError(response.status);
    return await readBounded(response);
  } catch (cause) {
    request.signal.throwIfAborted();
    request.abort(); // Releases the connection of an unread body.
    if (cause instanceof TransportError) throw cause;
    const remedy = "check the URL and, in a browser, the node's --rpc-origins";
    throw new TransportError("unavailable", `the connection to ${url.host} failed: ${remedy}`, { cause });
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", cancel);
  }
}

function httpError(status: number): TransportError {
  if (status === 401) return new TransportError("denied", "HTTP 401: pass a valid token of this node");
  if (status === 403) return new TransportError("denied", "HTTP 403: check the node's --rpc-hosts and --rpc-origins");
  if (status === 408 || status === 429 || status >= 500) {
    return new TransportError("unavailable", `HTTP ${status}: retry later, or use another node`);
  }
  return new TransportError("malformed", `HTTP ${status}: check the URL and the size of the request`);
}

async function readBounded(response: Response): Promise<Uint8Array> {
  const reader = response.body?.getReader();
  const chunks = [];
  let size = 0;
  for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
    size += chunk.value.length;
    if (size > MAX_ANSWER_BYTES) throw new TransportError("malformed", "the answer is too long: ask for less");
    chunks.push(chunk.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
