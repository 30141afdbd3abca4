import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import type { TestContext } from "node:test";
import { Client, type ClientOptions } from "@quorate/client";

/** An HTTP server in the place of a node, until the test ends. */
export async function serve(t: TestContext, listener?: RequestListener, options?: ClientOptions) {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.close();
    server.closeAllConnections();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { server, url, client: new Client(url, options) };
}

export function answer(json: object): RequestListener {
  return (_, response) => response.end(JSON.stringify(json));
}
