import assert from "node:assert/strict";
import type { RequestListener } from "node:http";
import { json } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { inspect } from "node:util";
import { Client, RpcCode, toHex } from "@quorate/client";
import { send as sendInBrowser } from "#internal/rpc/connection-browser";
import { answer, error, serve } from "../servers.js";

const TRANSACTION = { id: "00", expiryMillis: 1n, bytes: Uint8Array.of(1) };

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

test("a password in a URL is refused, and not repeated", () => {
  for (const url of ["http://ann:secret@node:9944", "http://secret@node", "http://ann:secret@", "ann:secret@node"]) {
    const isDiscreet = (error: Error) => error.name === "FormatError" && !inspect(error).includes("secret");
    assert.throws(() => new Client(url), isDiscreet);
  }
  assert.throws(() => new Client(["http://a", { url: "http://ann:secret@b" }]), /pass a token instead/);
});

test("no redirection is followed, in Node.js or with a browser's fetch", async (t) => {
  const target = await serve(t, () => assert.fail("the request has followed the redirection"));
  const redirect: RequestListener = (_, response) => response.writeHead(307, { Location: target.url }).end();
  const { client, url } = await serve(t, redirect, { token: "secret" });
  await assert.rejects(client.head(), /a redirection/);
  await assert.rejects(client.subscribe({ topic: "blocks" }, { fromHeight: 1n }).next(), /a redirection/);
  await assert.rejects(sendInBrowser(new URL(url), {}, "{}", t.signal), TypeError);
});

test("a token goes only to its own node", async (t) => {
  const seen: unknown[] = [];
  const refuse: RequestListener = ({ headers }, response) => {
    seen.push(headers.authorization);
    response.writeHead(503).end();
  };
  const [a, b] = [await serve(t, refuse), await serve(t, refuse)];
  await assert.rejects(new Client([{ url: a.url, token: "a" }, b.url]).call("kv.get"));
  assert.deepEqual(seen, ["Bearer a", undefined]);
  assert.throws(() => new Client([a.url, b.url], { token: "a" }), /a token is for one node/);
});

const STALE = { error: { code: RpcCode.STALE, message: "stale" } };
const EXPIRED = { result: { status: "EXPIRED" } };

/** A client of nodes that answer the methods that they are given, and drop the connection for `null`. */
async function clientOf(t: TestContext, ...nodes: Record<string, object | null>[]) {
  const calls: string[] = [];
  const urls = [];
  for (const [i, answers] of nodes.entries()) {
    const { url } = await serve(t, async (request, response) => {
      const { method, params } = (await json(request)) as { method: string; params: object };
      calls.push(`${i} ${method}${"minHeight" in params ? " minHeight" : ""}`);
      if (answers[method] === null) response.destroy();
      else response.end(JSON.stringify(answers[method] ?? { result: {} }));
    });
    urls.push(url);
  }
  return { client: new Client(urls), calls };
}

test("a read passes over nodes that are unreachable or stale, and the client stays with the next", async (t) => {
  const { client, calls } = await clientOf(t, { "kv.get": null }, { "kv.get": STALE }, {});
  await client.call("kv.get");
  await client.call("kv.get");
  assert.deepEqual(calls, ["0 kv.get", "1 kv.get", "2 kv.get", "2 kv.get"]);
});

test("a node that lags is asked again until it answers or its timeout has passed", async (t) => {
  const lags = { error: { code: RpcCode.STALE, message: "lags", data: { lagging: true } } };
  const answers = [lags, lags, { result: { key: "k" } }];
  const { url } = await serve(t, (_, response) => response.end(JSON.stringify(answers.shift() ?? lags)));
  assert.deepEqual(await new Client(url).call("kv.put"), { key: "k" });
  await assert.rejects(new Client(url, { timeoutMillis: 500 }).call("kv.put"), { transient: true });
});

test("an error that every node would give is not retried", async (t) => {
  const spent = { error: { code: -32001, message: "no", data: { code: "BUDGET_EXHAUSTED" } } };
  const { client, calls } = await clientOf(
    t,
    { "kv.get": { error: { code: -32003, message: "no" } }, "tx.submit": spent },
    {},
  );
  await assert.rejects(client.call("kv.get"), { code: RpcCode.NOT_FOUND });
  await assert.rejects(client.submit(TRANSACTION), { code: RpcCode.TRANSACTION_REFUSED });
  assert.deepEqual(calls, ["0 kv.get", "0 chain.upgrade", "0 tx.submit"]);
});

test("a full mempool is the node's own problem unless it says when to retry", async (t) => {
  const full = (data: object) => ({
    "tx.submit": error(RpcCode.TRANSACTION_REFUSED, { code: "MEMPOOL_FULL", ...data }),
  });
  const chain = await clientOf(t, full({ retryAfterMillis: 500 }), { "tx.submit": EXPIRED });
  await assert.rejects(chain.client.submit(TRANSACTION), { transient: true, outcomeUnknown: false });
  assert.deepEqual(chain.calls, ["0 chain.upgrade", "0 tx.submit"]);
  const { client } = await clientOf(t, full({}), { "tx.submit": EXPIRED });
  assert.deepEqual(await client.submit(TRANSACTION), { status: "expired" });
});

test("a call for which the node signs avoids a stale node, and is never sent twice", async (t) => {
  const { client, calls } = await clientOf(t, { "chain.upgrade": STALE }, { "kv.put": null }, {});
  await assert.rejects(client.call("kv.put"), { kind: "unavailable" });
  assert.deepEqual(calls, ["0 chain.upgrade", "1 chain.upgrade", "1 kv.put"]);
});

test("a signed transaction is submitted to the next node", async (t) => {
  const { client } = await clientOf(t, { "tx.submit": null }, { "tx.submit": EXPIRED });
  assert.deepEqual(await client.submit(TRANSACTION), { status: "expired" });
});

test("a signed statement is relayed by the next node", async (t) => {
  const { client } = await clientOf(t, { "approvals.relay": null }, { "approvals.relay": { result: { txId: "07" } } });
  assert.deepEqual(await client.call("approvals.relay"), { txId: "07" });
});

test("an unknown method is never sent twice, whatever its name", async (t) => {
  const { client, calls } = await clientOf(t, { "chain.unknown": null }, {});
  await assert.rejects(client.call("chain.unknown"), { kind: "unavailable" });
  assert.deepEqual(calls, ["0 chain.upgrade", "0 chain.unknown"]);
});

test("a refusal does not hide that an earlier node may have accepted the transaction", async (t) => {
  const { client } = await clientOf(
    t,
    { "tx.submit": null },
    { "tx.submit": { error: { code: -32001, message: "no" } } },
  );
  await assert.rejects(client.submit(TRANSACTION), { kind: "unavailable", transient: true });
});

test("a transaction that stays pending is repeated at another node", async (t) => {
  const { client } = await clientOf(t, { "tx.submit": { result: { status: "PENDING" } } }, { "tx.submit": EXPIRED });
  assert.deepEqual(await client.submit(TRANSACTION), { status: "pending" });
  assert.deepEqual(await client.submit(TRANSACTION), { status: "expired" });
});

test("a transaction that is left out is not taken for executed, and the caller learns why", async (t) => {
  const leftOut = "its module is faulty";
  const { client } = await clientOf(t, {
    "tx.submit": { result: { status: "PENDING", leftOut } },
    "tx.wait": { result: { status: "EXPIRED", leftOut } },
    "kv.put": { error: { code: -32002, message: "late", data: { leftOut } } },
  });
  assert.deepEqual(await client.submit(TRANSACTION), { status: "pending", leftOut });
  assert.deepEqual(await client.wait({ ...TRANSACTION, id: "00".repeat(32) }), { status: "expired", leftOut });
  await assert.rejects(client.call("kv.put", { key: "colour", value: "blue" }), { outcomeUnknown: true, leftOut });
});

test("a node that reports a huge height or time does not block the client", async (t) => {
  const header = (fill: number) => ({ result: { header: toHex(new Uint8Array(268).fill(fill)) } });
  const liar = { "kv.get": { result: { asOf: { height: 2 ** 52 } } }, "chain.head": header(1) };
  const { client, calls } = await clientOf(t, liar, { "chain.head": header(0) });
  await client.call("kv.get");
  assert.ok((await client.expiry(0)) <= Date.now());
  await client.call("kv.get");
  assert.equal(calls.at(-1), "1 kv.get");
});
