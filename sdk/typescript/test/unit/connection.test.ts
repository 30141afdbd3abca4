// Wrong addresses, and peers that have silently gone.
import assert from "node:assert/strict";
import { once } from "node:events";
import type { RequestListener } from "node:http";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { test, type TestContext } from "node:test";
import { inspect } from "node:util";
import { Client, RpcCode, type TransportError } from "@quorate/client";
import { WebSocketServer } from "ws";
import { answer, error, node, serve } from "../servers.js";

const ENTRY = { dataHex: "", member: "bob", key: "", height: 1, timeMillis: 1, hash: "00".repeat(32) };
const page = (index: number) => ({
  result: {
    log: "@shared",
    oldest: 1,
    newest: index,
    entries: [{ index, ...ENTRY }],
    asOf: { stale: false, chainId: "aa".repeat(32) },
  },
});
const follow = (client: Client) => client.followLog("@shared", { fromIndex: 1n, retryMillis: Infinity });

async function serveTcp(t: TestContext, listener: (socket: Socket) => void) {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on("error", () => {}));
    listener(socket);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

async function closedPort(t: TestContext): Promise<string> {
  const { server, url } = await serveTcp(t, () => {});
  await once(server.close(), "close");
  return url;
}

/** After `vanish`, the connections that exist stay open and carry nothing. New ones work. */
async function relayTo(t: TestContext, target: string) {
  const pairs: [Socket, Socket][] = [];
  const { url } = await serveTcp(t, (near) => {
    const far = connect(Number(new URL(target).port), "127.0.0.1").on("error", () => {});
    t.after(() => far.destroy());
    near.pipe(far).pipe(near);
    pairs.push([near, far]);
  });
  /** Resolves when the client has closed them all. */
  function vanish() {
    const closed = pairs.splice(0).map(([near, far]) => {
      far.unpipe();
      return new Promise((resolve) => near.unpipe().resume().on("close", resolve));
    });
    return Promise.all(closed);
  }
  return { url, vanish };
}

test("after one call has timed out, no other waits on a pooled connection to a peer that has gone", async (t) => {
  const { url, server } = await serve(t, answer({ result: {} }));
  server.keepAliveTimeout = 600_000;
  const relay = await relayTo(t, url);
  const patient = new Client(relay.url);
  await Promise.all(Array.from({ length: 25 }, () => patient.call("kv.get")));
  const closed = relay.vanish();
  await assert.rejects(new Client(relay.url, { timeoutMillis: 100 }).call("kv.get"), { kind: "timeout" });
  await Promise.all(Array.from({ length: 25 }, () => patient.call("kv.get")));
  await closed;
});

test("a follower goes on when its peer has silently gone", async (t) => {
  const relay = await relayTo(
    t,
    (await node(t, (_, { from }) => ({ result: { ...page(from!).result, newest: 9 } }))).url,
  );
  const follower = follow(new Client(relay.url, { timeoutMillis: 300 }));
  await follower.next();
  const closed = relay.vanish();
  assert.equal((await follower.next()).value?.index, 2n);
  await closed;
});

test("a subscription goes on when its peer has silently gone, and closes the dead WebSocket", async (t) => {
  const { server, url } = await serve(t);
  let height = 0;
  new WebSocketServer({ server }).on("connection", (socket) =>
    socket.send(JSON.stringify({ method: "subscription", params: { height: ++height, index: 0, event: {} } })),
  );
  const relay = await relayTo(t, url);
  const events = new Client(relay.url, { timeoutMillis: 3000 }).subscribe({ topic: "blocks" }, { fromHeight: 1n });
  await events.next();
  const closed = relay.vanish();
  assert.ok((await events.next()).value!.height > 1n);
  await closed;
  await events.return();
});

const web = (listener: RequestListener) => async (t: TestContext) => (await serve(t, listener)).url;
const status = (code: number) => web((_, response) => response.writeHead(code, { Location: "/login" }).end("no"));
const tcp = (listener: (socket: Socket) => void) => async (t: TestContext) => (await serveTcp(t, listener)).url;

const mistakes: [string, (t: TestContext) => Promise<string>, RegExp][] = [
  ["a closed port", closedPort, /refused the connection: check the host and port/],
  ["https for a plain port", async (t) => (await status(200)(t)).replace("http", "https"), /use http:\/\//],
  ["a port that hangs up", tcp((socket) => socket.once("data", () => socket.end())), /RPC port.*https:\/\//],
  ["another protocol", tcp((socket) => socket.end("SSH-2.0\r\n")), /does not speak HTTP.*RPC port/],
  ["a web page", status(200), /RPC port/],
  ["another service's JSON", web(answer({ status: "up" })), /RPC port/],
  ["a missing page", status(404), /HTTP 404.*RPC port/],
  ["a server without POST", status(501), /HTTP 501.*RPC port/],
  ["a redirection", status(308), /HTTP 308.*redirect/],
  ["a wrong token", status(401), /HTTP 401.*token/],
];

for (const [name, start, advice] of mistakes) {
  test(`${name} ends a call, a follower and a subscription at once, and the error names the URL`, async (t) => {
    const url = await start(t);
    const client = new Client(url);
    const names = ({ message, node }: TransportError) => message.includes(url) && node === `${url}/`;
    for (const use of [() => client.head(), () => follow(client).next()]) {
      await assert.rejects(use(), (error: TransportError) => (assert.match(error.message, advice), names(error)));
    }
    await assert.rejects(client.subscribe({ topic: "blocks" }, { fromHeight: 1n }).next(), names);
  });
}

test("an append that found no node has had no effect, and its error names every URL", async (t) => {
  const urls = [await closedPort(t), await status(404)(t)];
  for (const url of urls) {
    await assert.rejects(new Client(url).appendLog("@shared", "x"), { misdirected: true, outcomeUnknown: false });
  }
  await assert.rejects(follow(new Client(urls)).next(), ({ message }) => urls.every((url) => message.includes(url)));
});

test("a closed port hides neither a wrong token nor a node that will recover", async (t) => {
  await assert.rejects(follow(new Client([await closedPort(t), await status(401)(t)])).next(), { kind: "denied" });
  const statuses = [503];
  const starting = await web((_, response) => response.writeHead(statuses.pop() ?? 200).end(JSON.stringify(page(1))))(
    t,
  );
  assert.equal((await follow(new Client([await closedPort(t), starting])).next()).value?.index, 1n);
});

test("once a node has answered, the same failures are an outage", async (t) => {
  const script: RequestListener[] = [
    answer(page(1)),
    (_, response) => response.destroy(),
    (_, response) => response.writeHead(404).end(),
    (_, response) => response.end("<html>"),
    answer(page(2)),
  ];
  const follower = follow((await serve(t, (request, response) => script.shift()!(request, response))).client);
  await follower.next();
  assert.equal((await follower.next()).value?.index, 2n);
});

test("a node's own error names the node, without the query of its URL", async (t) => {
  const { url } = await node(t, () => error(RpcCode.NOT_FOUND));
  const expected = { node: `${url}/`, message: `NOT_FOUND: no (at ${url}/)` };
  await assert.rejects(new Client(`${url}/?key=secret`).call("kv.get"), expected);
});

test("a token that no header can carry is refused, and not repeated", () => {
  assert.throws(
    () => new Client("http://127.0.0.1", { token: "secret\u0001" }),
    (error: Error) => error.name === "FormatError" && !inspect(error).includes("secret"),
  );
});

test("a port out of range is named", () => {
  for (const port of [0, 65_536]) assert.throws(() => new Client(`http://127.0.0.1:${port}`), /port from 1 to 65535/);
});
