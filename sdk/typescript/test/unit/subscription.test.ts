import assert from "node:assert/strict";
import { once } from "node:events";
import { test, type TestContext } from "node:test";
import { WebSocketServer, type VerifyClientCallbackSync, type WebSocket } from "ws";
import {
  Client,
  HistoryChangedError,
  RpcCode,
  type ClientOptions,
  type Notification,
  type Progress,
} from "@quorate/client";
import { serve } from "../servers.js";

const BLOCKS = { topic: "blocks" } as const;
const PRUNED = JSON.stringify({ error: { code: -32602, message: "pruned", data: { parameter: "fromHeight" } } });

function sendEvent(socket: WebSocket, height: number, index: number, event = {}): void {
  socket.send(JSON.stringify({ method: "subscription", params: { height, index, event } }));
}

function sendProgress(socket: WebSocket, nextHeight: number, { height = nextHeight - 1, stale = false } = {}): void {
  socket.send(JSON.stringify({ method: "progress", params: { nextHeight, height, stale } }));
}

/** The positions of the first events. */
async function take(count: number, events: AsyncIterable<Notification>): Promise<string[]> {
  const seen = [];
  for await (const { height, index } of events) {
    if (seen.push(`${height}.${index}`) === count) break;
  }
  return seen;
}

async function serveEvents(
  t: TestContext,
  subscribed: (socket: WebSocket, from: number) => void,
  options?: ClientOptions,
) {
  const { server, url, client } = await serve(t, undefined, options);
  const sockets = new WebSocketServer({ server }).on("connection", (socket) => {
    socket.once("message", (data) => subscribed(socket, JSON.parse(String(data)).params.fromHeight));
  });
  return { url, client, sockets };
}

/** Sends three events for each block up to height 2. */
function replay(socket: WebSocket, from: number): void {
  for (let height = from; height <= 2; height++) {
    for (const index of [0, 1, 2]) sendEvent(socket, height, index);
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
      for (let index = 0; index < 12; index++) sendEvent(socket, 1, index, event);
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
    for await (const { index } of client.subscribe(BLOCKS, { fromHeight: 2n, retryMillis: 0 })) seen.push(index);
  });
  assert.deepEqual(seen, [0, 1, 2]);
});

test("a subscription resumes within a block, and yields its events before a lost connection", async (t) => {
  const { client } = await serveEvents(t, (socket, from) => {
    replay(socket, from);
    socket.close(1013);
  });
  const events = client.subscribe(BLOCKS, { after: { height: 2n, index: 1 }, retryMillis: 0 });
  assert.deepEqual((await events.next()).value, { height: 2n, index: 2, event: {} });
  await assert.rejects(events.next(), { kind: "unavailable", message: /1013/ });
});

test("a subscription resumes on its chain and stops at another chain", async (t) => {
  const chains = ["aa".repeat(32), "aa".repeat(32), "aa".repeat(32), "bb".repeat(32)];
  let height = 0;
  const subscribed = (socket: WebSocket) => {
    socket.send(JSON.stringify({ result: { chainId: chains[height++] } }));
    sendProgress(socket, height);
    sendEvent(socket, height, 0);
    socket.close(1013);
  };
  const client = new Client([(await serveEvents(t, subscribed)).url, (await serveEvents(t, subscribed)).url]);
  const events = client.subscribe(BLOCKS, { fromHeight: 1n });
  for (const expected of [1n, 2n, 3n]) assert.equal((await events.next()).value?.height, expected);
  await assert.rejects(events.next(), HistoryChangedError);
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
  const accepted = JSON.stringify({ result: { chainId: "aa".repeat(32) } });
  const { client } = await serveEvents(t, (socket) => socket.send(accepted), { timeoutMillis: 100 });
  await assert.rejects(client.subscribe(BLOCKS, { fromHeight: 1n, retryMillis: 0 }).next(), { kind: "timeout" });
});

test("a subscription offers the token, and a signal closes it", async (t) => {
  const controller = new AbortController();
  const { client, sockets } = await serveEvents(t, () => controller.abort(new Error("enough")), { token: "????" });
  const next = client.subscribe(BLOCKS, { fromHeight: 1n, signal: controller.signal }).next();
  const [socket, request] = await once(sockets, "connection");
  assert.match(request.headers["sec-websocket-protocol"], /^quorate, ?bearer\.Pz8_Pw$/);
  await Promise.all([assert.rejects(next, /enough/), once(socket, "close")]);
});

test("a subscription goes on with the next token when the node closes it, also if that token comes late", async (t) => {
  const renewed = "x".repeat(16_384);
  const tokens = ["expiring", "expiring", renewed];
  const { server, client } = await serve(t, undefined, { token: () => tokens.shift()! });
  const offered: string[] = [];
  const verifyClient: VerifyClientCallbackSync = ({ req }) => {
    offered.push(Buffer.from(req.headers["sec-websocket-protocol"]!.split(".")[1]!, "base64url").toString());
    return offered.length !== 2;
  };
  new WebSocketServer({ server, verifyClient }).on("connection", (socket) => {
    if (offered.length > 1) return replay(socket, 1);
    sendEvent(socket, 1, 0);
    socket.close(1008, "the token has expired");
  });
  assert.deepEqual(await take(3, client.subscribe(BLOCKS, { fromHeight: 1n })), ["1.0", "1.1", "1.2"]);
  assert.deepEqual(offered, ["expiring", "expiring", renewed]);
});

test("a subscription moves to the next node within a block, and no event is lost or repeated", async (t) => {
  const first = await serveEvents(t, (socket) => {
    sendEvent(socket, 1, 0);
    sendEvent(socket, 1, 1);
    socket.close(1001);
  });
  const second = await serveEvents(t, replay);
  const events = new Client([first.url, second.url]).subscribe(BLOCKS, { fromHeight: 1n });
  assert.deepEqual(await take(6, events), ["1.0", "1.1", "1.2", "2.0", "2.1", "2.2"]);
});

test("a quiet topic resumes from its progress at a node that has pruned the last event", async (t) => {
  let connections = 0;
  const { client } = await serveEvents(t, (socket, from) => {
    if (connections++ > 0) return from < 1100 ? socket.send(PRUNED) : sendEvent(socket, from, 0);
    sendEvent(socket, 1, 0);
    sendProgress(socket, 1201);
    socket.close(1001);
  });
  assert.deepEqual(await take(2, client.subscribe(BLOCKS, { fromHeight: 1n })), ["1.0", "1201.0"]);
});

test("progress is reported only after the loop has handled the events before it", async (t) => {
  let closed: Promise<unknown> | undefined;
  const { client } = await serveEvents(t, (socket) => {
    closed = once(socket, "close");
    sendEvent(socket, 1, 0);
    sendProgress(socket, 5);
    sendEvent(socket, 7, 0);
    socket.close();
  });
  const seen: string[] = [];
  const onProgress = ({ height, index }: Progress) => seen.push(`progress ${height}.${index}`);
  for await (const { height } of client.subscribe(BLOCKS, { fromHeight: 1n, onProgress })) {
    await closed;
    if (seen.push(`event ${height}`) >= 3) break;
  }
  assert.deepEqual(seen, ["event 1", "progress 5.-1", "event 7"]);
});

test("a subscription reports a stale node, and leaves it", async (t) => {
  const cutOff = await serveEvents(t, (socket) => sendProgress(socket, 2, { stale: true }));
  const healthy = await serveEvents(t, replay);
  const reports: Progress[] = [];
  const onProgress = (progress: Progress) => reports.push(progress);
  const events = new Client([cutOff.url, healthy.url]).subscribe(BLOCKS, { fromHeight: 1n, onProgress });
  assert.deepEqual(await take(1, events), ["2.0"]);
  assert.deepEqual(reports, [{ height: 2n, index: -1, stale: true, node: `${cutOff.url}/` }]);
});

test("a stale node delivers the events that it has, and then the loop throws", async (t) => {
  const { client } = await serveEvents(t, (socket, from) => {
    if (from === 1) {
      sendProgress(socket, 1, { height: 2, stale: true });
      sendEvent(socket, 2, 0);
    }
    sendProgress(socket, 3, { stale: true });
  });
  const events = client.subscribe(BLOCKS, { fromHeight: 1n, retryMillis: 300 });
  assert.equal((await events.next()).value?.height, 2n);
  await assert.rejects(events.next(), {
    code: RpcCode.STALE,
    transient: true,
    message: /no recent block after block 2/,
  });
});

test("pruned blocks are fetched from another node, and are an error if no node has them", async (t) => {
  const pruning = await serveEvents(t, (socket) => socket.send(PRUNED));
  const archive = await serveEvents(t, replay);
  const events = new Client([pruning.url, archive.url]).subscribe(BLOCKS, { fromHeight: 1n });
  assert.deepEqual(await take(1, events), ["1.0"]);
  await assert.rejects(pruning.client.subscribe(BLOCKS, { fromHeight: 1n }).next(), /pruned/);
});

test("a huge height from one node is an error that names it, not an endless wait at the next", async (t) => {
  const liar = await serveEvents(t, (socket, from) => {
    if (from === 1) sendProgress(socket, 2 ** 52);
    socket.close();
  });
  const honest = await serveEvents(t, (socket, from) => sendProgress(socket, from, { height: 2 }));
  const events = new Client([liar.url, honest.url]).subscribe(BLOCKS, { fromHeight: 1n, retryMillis: 0 });
  await assert.rejects(events.next(), { message: new RegExp(`according to ${new URL(liar.url).host} block`) });
});

test("a subscription may begin at a future height", async (t) => {
  const { client } = await serveEvents(t, (socket, from) => {
    sendProgress(socket, from, { height: 2 });
    sendEvent(socket, from, 0);
  });
  assert.deepEqual(await take(1, client.subscribe(BLOCKS, { fromHeight: 9n, retryMillis: 0 })), ["9.0"]);
});
