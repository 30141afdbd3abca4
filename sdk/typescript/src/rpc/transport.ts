import { MIB, type Content } from "../bytes.js";
import { messageOf } from "../errors.js";
import { parseJson, stringifyJson, type JsonObject } from "../json.js";
import { anyObject, int32, openObject, optional, text, type Shape } from "../shape.js";
import { RequestError, RpcError, TransportError } from "./errors.js";
import { proxyFor } from "./proxy.js";

export interface Endpoint {
  url: URL;
  token?: string;
  timeoutMillis: number;
  /** The only chain whose nodes may execute a request. */
  chainId?: string;
  /** Asks for each value only once. */
  lean?: boolean;
}

/** The URL of a request or a WebSocket. See rpc.md, Naming the chain and Lean answers. */
export function urlOf({ url, chainId, lean }: Endpoint): URL {
  const address = new URL(url);
  if (chainId !== undefined) address.search += `${address.search && "&"}chainId=${chainId}`;
  if (lean) address.search += `${address.search && "&"}lean=true`;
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
export function readAnswer<T>(content: Content, requestId: string, shape: Shape<T>): T {
  try {
    const json = parseJson(content, MAX_ANSWER_BYTES);
    // A node that refuses a request without reading it names no id.
    if ((anyObject(json, "answer").id ?? requestId) !== requestId) {
      throw new TransportError("malformed", "this answers another request: check any proxy in front of the node");
    }
    const { error } = failure(json, "answer");
    if (error) throw new RpcError(error.code, error.message, error.data);
    return shape(json, "answer");
  } catch (cause) {
    if (cause instanceof RequestError) throw cause;
    throw new TransportError("malformed", `${messageOf(cause)}: check that the URL is a node's RPC port`, { cause });
  }
}

export function timedOut({ url, timeoutMillis }: Endpoint): TransportError {
  const problem = `${url.host} did not answer in ${timeoutMillis} ms`;
  return new TransportError("timeout", `${problem}: retry, or use another node${through(url)}`);
}

/** The end of a message about a failure that an outgoing proxy may have caused. */
export function through(url: URL): string {
  const proxy = proxyFor(url);
  return proxy ? `; the connection goes through ${proxy.name}` : "";
}

export async function post(endpoint: Endpoint, body: string, signal?: AbortSignal): Promise<Uint8Array> {
  signal?.throwIfAborted();
  const { token, timeoutMillis } = endpoint;
  // rpc.md, Timeouts.
  const url = urlOf(endpoint);
  url.search += `${url.search && "&"}timeoutMillis=${Math.min(Math.ceil(timeoutMillis), Number.MAX_SAFE_INTEGER)}`;
  const proxy = proxyFor(url);
  const request = new AbortController();
  const cancel = () => request.abort(signal?.reason);
  const timer = setTimeout(() => request.abort(timedOut(endpoint)), timeoutMillis);
  signal?.addEventListener("abort", cancel);
  try {
    const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
    if (proxy) {
      const response = await proxy.post(headers, body, request.signal);
      requireSuccess(response.statusCode ?? 0, url);
      const chunks = response[Symbol.asyncIterator]();
      return await readBounded(() => chunks.next());
    }
    const response = await fetch(url, { method: "POST", headers, body, signal: request.signal });
    requireSuccess(response.status, url);
    const reader = response.body?.getReader();
    return await readBounded(async () => reader?.read());
  } catch (cause) {
    request.signal.throwIfAborted();
    request.abort(); // Releases the connection of an unread body.
    if (cause instanceof TransportError) throw cause;
    const remedy = "check the URL and, in a browser, the node's --rpc-origins";
    throw new TransportError("unavailable", `the connection to ${url.host} failed: ${remedy}${through(url)}`, {
      cause,
    });
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", cancel);
  }
}

function requireSuccess(status: number, url: URL): void {
  if (status >= 200 && status < 300) return;
  const [kind, remedy] = explain(status);
  throw new TransportError(kind, `HTTP ${status}: ${remedy}${through(url)}`);
}

function explain(status: number): [TransportError["kind"], string] {
  if (status === 401) return ["denied", "pass a valid token of this node"];
  if (status === 403) return ["denied", "check the node's --rpc-hosts and --rpc-origins"];
  if (status === 407) return ["denied", "check the user name and password for the proxy"];
  if (status === 408 || status === 429 || status >= 500) return ["unavailable", "retry later, or use another node"];
  return ["malformed", "check the URL and the size of the request"];
}

async function readBounded(read: () => Promise<{ value?: Uint8Array<ArrayBuffer> } | undefined>): Promise<Uint8Array> {
  const chunks = [];
  let size = 0;
  for (let chunk = await read(); chunk?.value; chunk = await read()) {
    size += chunk.value.length;
    if (size > MAX_ANSWER_BYTES) throw new TransportError("malformed", "the answer is too long: ask for less");
    chunks.push(chunk.value);
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer());
}
