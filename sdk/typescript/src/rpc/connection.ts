// Connections in Node.js. Its fetch cannot be made to give up pooled connections, and applies either no proxy or other
// rules than ours. The build for browsers has connection-browser.ts in place of this file.
import * as http from "node:http";
import * as https from "node:https";
import NodeWebSocket, { type ClientOptions } from "ws";
import { proxyFor } from "./proxy.js";

/** An HTTP response whose body is still to be read. */
export interface Reply {
  status: number;
  read(): Promise<{ value?: Uint8Array<ArrayBuffer> } | undefined>;
}

/** All clients share the pools, so a client needs no `close`. An idle connection ends before a firewall forgets it. */
const POOL = { keepAlive: true, timeout: 4000 };
const [plain, secure] = [/* @__PURE__ */ new http.Agent(POOL), /* @__PURE__ */ new https.Agent(POOL)];

export async function send(
  url: URL,
  headers: Record<string, string>,
  body: string,
  signal: AbortSignal,
): Promise<Reply> {
  const proxy = proxyFor(url);
  const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
    const options = { method: "POST", headers, signal };
    const request = proxy
      ? http.request({ ...options, ...proxy.route(headers, signal) })
      : url.protocol === "https:"
        ? https.request(url, { ...options, agent: secure })
        : http.request(url, { ...options, agent: plain });
    request.on("response", resolve).on("error", reject).end(body);
  });
  const chunks = response[Symbol.asyncIterator]();
  return { status: response.statusCode ?? 0, read: () => chunks.next() };
}

/** The signal ends the attempt to open it. `refused` gets the status of a server that does not accept it. */
export function openWebSocket(
  url: URL,
  protocols: string[],
  signal: AbortSignal,
  refused: (status: number) => void,
): WebSocket {
  const createConnection = proxyFor(url)?.tunnel(signal);
  // A peer that has gone never confirms the closing, and must not keep the process alive.
  const options = { closeTimeout: 1000, createConnection };
  const socket = new NodeWebSocket(url.href.replace(/^http/, "ws"), protocols, options as ClientOptions);
  return socket.on("unexpected-response", (_, { statusCode = 0 }) => refused(statusCode)) as never;
}

/** When one connection has failed, the idle ones may be dead too, and each would cost a call its timeout. */
export function closeIdleConnections(): void {
  for (const { freeSockets } of [plain, secure]) {
    for (const socket of Object.values(freeSockets).flat()) socket?.destroy();
  }
}

/**
 * The name of the outgoing proxy for a URL, if there is one.
 * @throws `TransportError` if its settings cannot be used
 */
export function proxyName(url: URL): string | undefined {
  return proxyFor(url)?.name;
}

/** The value of an environment variable. */
export function variable(name: string): string | undefined {
  return process.env[name];
}
