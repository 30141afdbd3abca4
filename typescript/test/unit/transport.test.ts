import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { test, type TestContext } from "node:test";
import { WebSocketServer, type WebSocket } from "ws";
import { Client, RpcCode, toHex, type ClientOptions } from "@quorate/client";

const TRANSACTION = { id: "00", expiryMillis: 1n, bytes: Uint8Array.of(1) };
const BLOCKS = { topic: "blocks" } as const;

async function serve(t: TestContext, listener?: RequestListener, options?: ClientOptions) {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.close();
    server.closeAllConnections();
  });
  return { server, client: new Client(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, options) };
}

function answer(json: object): RequestListener {
  return (_, response) => response.end(JSON.stringify(json));
}

function refusal(code: string): RequestListener {
  return answer({ error: { code: -32001, message: "no", data: { code } } });
}

const failures: [string, RequestListener, object][] = [
  ["a missing token", (_, response) => response.writeHead(401).end(), { kind: "denied", transient: false }],
  ["a forbidden origin", (_, response) => response.writeHead(403).end(), { kind: "denied", message: /rpc-origins/ }],
  ["a proxy's error", (_, response) => response.writeHead(502).end(), { kind: "unavailable", transient: true }],
  ["a lost connection", (_, response) => response.destroy(), { kind: "unavailable", transient: true }],
  ["half an answer", (_, response) => response.write("{", () => response.destroy()), { kind: "unavailable" }],
  ["a web page", (_, response) => response.end("<html>"), { kind: "malformed", transient: false }],
  ["an endless answer", (_, response) => response.write(Buffer.alloc(18 << 20)), { message: /too long/ }],
  ["an unknown status", answer({ result: { status: "FINE" } }), { kind: "malformed" }],
  ["a full mempool", refusal("MEMPOOL_FULL"), { code: RpcCode.TRANSACTION_REFUSED, transient: true }],
  ["a wrong chain", refusal("WRONG_CHAIN"), { data: { code: "WRONG_CHAIN" }, transient: false }],
];
for (const [name, listener, expected] of failures) {
  test(`submit reports ${name}`, async (t) => {
    const { client } = await serve(t, listener);
    await assert.rejects(client.submit(TRANSACTION), expected);
  });
}

test("an execution without a result is not reported as a success", async (t) => {
  const { client } = await serve(t, answer({ result: { status: "EXECUTED" } }));
  assert.deepEqual(await client.submit(TRANSACTION), { status: "pruned" });
});

test("an answer that never ends times out", async (t) => {
  const { client } = await serve(t, (_, response) => response.write("{"), { timeoutMillis: 100 });
  await assert.rejects(client.head(), { kind: "timeout", transient: true });
});

test("a signal ends a request", async (t) => {
  const controller = new AbortController();
  const { client } = await serve(t, () => controller.abort(new Error("enough")));
  await assert.rejects(client.head({ signal: controller.signal }), /enough/);
});

test("the token is sent, and integers stay exact", async (t) => {
  const echo: RequestListener = ({ headers }, response) =>
    response.end(`{"result":{"token":"${headers.authorization}","stake":1152921504606846977}}`);
  const { client } = await serve(t, echo, { token: "secret\n" });
  assert.deepEqual(await client.call("any"), { token: "Bearer secret", stake: 2n ** 60n + 1n });
});

test("a node far in the future cannot set the expiry", async (t) => {
  const { client } = await serve(t, answer({ result: { header: toHex(new Uint8Array(268).fill(1)) } }));
  await assert.rejects(client.expiry(), /ahead/);
});

async function serveEvents(
  t: TestContext,
  subscribed: (socket: WebSocket, from: number) => void,
  options?: ClientOptions,
) {
  const { server, client } = await serve(t, undefined, options);
  const sockets = new WebSocketServer({ server }).on("connection", (socket) => {
    socket.once("message", (data) => subscribed(socket, JSON.parse(String(data)).params.fromHeight));
  });
  return { client, sockets };
}

/** Sends three events for each block up to height 2. */
function replay(socket: WebSocket, from: number): void {
  for (let height = from; height <= 2; height++) {
    for (const index of [0, 1, 2]) socket.send(JSON.stringify({ params: { height, index, event: {} } }));
  }
}

test("a full buffer closes the connection, and no event is lost or repeated", async (t) => {
  let firstClosed: Promise<unknown> | undefined;
  const { client } = await serveEvents(t, (socket, from) => {
    firstClosed ??= once(socket, "close");
    replay(socket, from);
  });
  const seen = [];
  for await (const { height, index } of client.subscribe(BLOCKS, { fromHeight: 1n, bufferSize: 1 })) {
    await firstClosed;
    if (seen.push(`${height}.${index}`) === 6) break;
  }
  assert.deepEqual(seen, ["1.0", "1.1", "1.2", "2.0", "2.1", "2.2"]);
});

test("a few long events fill the buffer too", { timeout: 60_000 }, async (t) => {
  let closed: Promise<unknown> | undefined;
  const event = { text: "x".repeat(2 ** 20) };
  const { client } = await serveEvents(
    t,
    (socket) => {
      closed = once(socket, "close");
      for (let index = 0; index < 12; index++) socket.send(JSON.stringify({ params: { height: 1, index, event } }));
    },
    { timeoutMillis: 120_000 },
  );
  await client.subscribe(BLOCKS, { fromHeight: 1n }).next();
  await closed;
});

test("an event that the node repeats is delivered once", async (t) => {
  const { client } = await serveEvents(t, (socket, from) => {
    replay(socket, from);
    replay(socket, from);
    socket.close(1013);
  });
  const seen: number[] = [];
  await assert.rejects(async () => {
    for await (const { index } of client.subscribe(BLOCKS, { fromHeight: 2n })) seen.push(index);
  });
  assert.deepEqual(seen, [0, 1, 2]);
});

test("a subscription resumes within a block, and yields its events before a lost connection", async (t) => {
  const { client } = await serveEvents(t, (socket, from) => {
    replay(socket, from);
    socket.close(1013);
  });
  const events = client.subscribe(BLOCKS, { after: { height: 2n, index: 1 } });
  assert.deepEqual((await events.next()).value, { height: 2n, index: 2, event: {} });
  await assert.rejects(events.next(), { kind: "unavailable", message: /1013/ });
});

test("a subscription reports the node's refusal", async (t) => {
  const { client } = await serveEvents(t, (socket) => socket.send('{"error":{"code":-32010,"message":"no"}}'));
  await assert.rejects(client.subscribe(BLOCKS, { fromHeight: 1n }).next(), { code: RpcCode.TOO_MANY_SUBSCRIPTIONS });
});

test("a subscription reports a refused handshake", async (t) => {
  const { client } = await serve(t, (_, response) => response.writeHead(401).end());
  await assert.rejects(client.subscribe(BLOCKS, { fromHeight: 1n }).next(), /token/);
});

test("a subscription notices a node that falls silent", async (t) => {
  const { client } = await serveEvents(t, (socket) => socket.send('{"result":{}}'), { timeoutMillis: 100 });
  await assert.rejects(client.subscribe(BLOCKS, { fromHeight: 1n }).next(), { kind: "timeout" });
});

test("a subscription offers the token, and a signal closes it", async (t) => {
  const controller = new AbortController();
  const { client, sockets } = await serveEvents(t, () => controller.abort(new Error("enough")), { token: "????" });
  const next = client.subscribe(BLOCKS, { fromHeight: 1n, signal: controller.signal }).next();
  const [socket, request] = await once(sockets, "connection");
  assert.match(request.headers["sec-websocket-protocol"], /^quorate, ?bearer\.Pz8_Pw$/);
  await Promise.all([assert.rejects(next, /enough/), once(socket, "close")]);
});
