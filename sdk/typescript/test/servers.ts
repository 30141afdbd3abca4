import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { Client, type ClientOptions, type RpcCode } from "@quorate/client";

/** An HTTP server in the place of a node, until the test ends. */
export async function serve(t: TestContext, listener?: RequestListener, options?: ClientOptions) {
  const server = createServer({ maxHeaderSize: 32_768 }, listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.close();
    server.closeAllConnections();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { server, url, client: new Client(url, options) };
}

export function answer(body: object): RequestListener {
  return (_, response) => response.end(JSON.stringify(body));
}

type Body = object | undefined;

/** A node that drops the connection if it has no answer. */
export function node<P = Record<string, number>>(
  t: TestContext,
  answer: (method: string, params: P) => Body | Promise<Body>,
) {
  return serve(t, async (request, response) => {
    const { method, params } = (await json(request)) as { method: string; params: P };
    const body = await answer(method, params);
    if (body) response.end(JSON.stringify(body));
    else response.destroy();
  });
}

export const error = (code: RpcCode, data = {}) => ({ error: { code, message: "no", data } });
