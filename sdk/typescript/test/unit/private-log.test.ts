import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import * as quorate from "@quorate/client";
import { Client, FormatError, fromHex, RpcCode, toHex, type JsonObject } from "@quorate/client";
import { ContentSchema } from "@quorate/client/proto/log_v3";
import { encode } from "#internal/protobuf";
import { openEnvelope } from "#internal/receipt/envelope";
import { error, node } from "../servers.js";
import { genesisNamed, receiptOf, textOf, vectors, VECTORS, type Case } from "../support.js";

const LOG = "alice/+orders";
const SECRET = "a planted text";
const genesis = genesisNamed("log-v3-defaults");
const verify = { genesis, maxAgeMillis: 2n ** 62n };
const cases = vectors<Case>("receipts.json").filter(({ name }) => name.startsWith("private: "));
const named = (name: string) => cases.find((given) => given.name === `private: ${name}`)!;
const bounds = { log: LOG, oldest: 1, newest: 7 };
const emptyPage = { result: { ...bounds, entries: [], asOf: { chainId: genesis.chainId } } };
const appended = { result: { outcome: "appended", index: 1, height: 1, txId: "00" } };

/** A node of this member. `calls` has the methods and parameters of its calls about logs. */
async function nodeOf(t: TestContext, member: string, answers: Record<string, object> = {}) {
  const calls: [string, JsonObject][] = [];
  const terms = { result: { log: { ...bounds, members: ["alice"], readers: ["alice"] }, member } };
  const all: Record<string, object> = { "log.get": terms, "log.append": appended, ...answers };
  const served = await node<JsonObject>(t, (method, params) => {
    if ("log" in params) calls.push([method, params]);
    return all[method] ?? { result: { member } };
  });
  return { ...served, calls, methods: () => calls.map(([method]) => method) };
}

const hasCode = (code: string) => (failure: quorate.RpcError) => failure.data.code === code && !failure.outcomeUnknown;

for (const given of vectors<Record<"name" | "log" | "member" | "id" | "opening" | "envelope" | "content", string>>(
  "private-logs.json",
)) {
  test(`envelope: ${given.name}`, () => {
    const [entry, opening] = [{ ...given, data: fromHex(given.envelope) }, fromHex(given.opening)];
    assert.equal(toHex(encode(ContentSchema, openEnvelope(given.log, entry, opening)!)), given.content);
    assert.equal(openEnvelope(`${given.log}2`, entry, opening), undefined);
  });
}

test("the build for browsers, which has another AES-GCM, gives the same verdicts", async () => {
  const browser: typeof quorate = await import(pathToFileURL("dist/browser/index.js").href);
  const ownGenesis = browser.parseGenesis(readFileSync(`${VECTORS}/genesis/log-v3-defaults.json`));
  for (const given of cases.filter(({ check }) => check === "opening")) {
    assert.throws(() => browser.verifyAnyReceipt(ownGenesis, receiptOf(given)), { check: "opening" });
  }
  const given = named("one entry with an id, a key and a header");
  const { entries } = browser.verifyLog(ownGenesis, receiptOf(given), { log: LOG, limit: 1 });
  assert.deepEqual(entries.map(textOf), given.texts);
});

test("a private name has 1 to 63 characters after the plus, and belongs to a member", async (t) => {
  const { client } = await nodeOf(t, "alice");
  assert.deepEqual((await client.logTerms(`alice/+${"a".repeat(63)}`)).readers, ["alice"]);
  for (const log of ["alice/+", `alice/+${"a".repeat(64)}`, "alice/++a", "@+a", "+a", "+alice/a"]) {
    await assert.rejects(client.logTerms(log), FormatError);
  }
});

test("an entry without an opening gives no data, also in a selection by key", () => {
  const query = { log: LOG, limit: 3, entryKey: "a" };
  const [good, bad] = quorate.verifyLog(
    genesis,
    receiptOf(named("an unreadable entry after a good one")),
    query,
  ).entries;
  assert.deepEqual([good!.sealed, Buffer.from(good!.data).toString()], [undefined, "three"]);
  assert.throws(() => bad!.data, /entry 4 is not decrypted/);
  assert.deepEqual([{ ...bad }.data, bad!.entryKey, bad!.sealed!.data[0]], [undefined, undefined, 1]);
  assert.match(inspect(bad), /sealed/);
});

test("an unverified read asks for the text, and marks what the node could not decrypt", async (t) => {
  const head = { index: 1, member: "bob", key: "00", height: 1, timeMillis: 1, hash: "00".repeat(32) };
  const entries = [{ ...head, dataHex: "01ff", entryKeyHex: "ff", sealed: true }];
  const { client, calls } = await nodeOf(t, "alice", { "log.read": { result: { ...emptyPage.result, entries } } });
  const [entry] = (await client.readLog(LOG, { entryKey: "a" })).entries;
  assert.throws(() => entry!.data, /not decrypted/);
  assert.deepEqual(
    calls.map(([method, { disclose }]) => [method, disclose]),
    [["log.read", true]],
  );
});

test("only the receipt of a private log's entries discloses, and not the wait for them", async (t) => {
  const receipt = { result: { receipt: named("the entries with the key a").receiptHex } };
  const { client, calls } = await nodeOf(t, "alice", { "log.read": emptyPage, "chain.receipt": receipt });
  const wait = { entryKey: "a", fromIndex: 8n, waitMillis: 1, verify };
  await assert.rejects(client.readLog(LOG, wait), { check: "claim" });
  await assert.rejects(client.followLog(LOG, { from: "now", verify }).next(), { check: "claim" });
  await client.receipt({ log: "alice/plain", limit: 1, disclose: true });
  assert.deepEqual(
    calls.map(([method, { disclose, entryKeyHex }]) => [method, disclose, entryKeyHex]),
    [
      ["log.read", false, undefined],
      ["chain.receipt", true, "61"],
      ["chain.receipt", false, undefined],
      ["chain.receipt", undefined, undefined],
    ],
  );
});

test("an append is not proven by an entry that the node does not disclose", async (t) => {
  const receipt = { result: { receipt: named("nothing is disclosed").receiptHex } };
  const entries = [1, 2, 3].map((index) => ({ outcome: "appended", index }));
  const batch = { result: { member: "alice", entries, height: 1, txId: "00" } };
  const { client } = await nodeOf(t, "alice", { "chain.receipt": receipt, "log.appendBatch": batch });
  const sent = client.appendAll(
    LOG,
    ["1", "2", "3"].map((id) => ({ id, data: SECRET })),
    { verify },
  );
  await assert.rejects(sent, /not proven.*does not disclose entry 1/);
});

test("no text goes to a node whose member is no reader, or for a log that does not exist", async (t) => {
  const missing = { "log.get": { result: { log: { ...bounds, members: [] }, member: "alice" } } };
  for (const [code, { url, methods }] of [
    ["NOT_A_READER", await nodeOf(t, "eve")],
    ["NO_SUCH_LOG", await nodeOf(t, "alice", missing)],
  ] as const) {
    for (const send of [
      (client: Client) => client.appendLog(LOG, SECRET),
      (client: Client) => client.appendLog(LOG, SECRET, { id: "1" }),
      (client: Client) => client.call("log.append", { log: "+orders", data: SECRET }),
      (client: Client) => client.readLog(LOG, { entryKey: SECRET }),
      (client: Client) => client.receipt({ log: LOG, limit: 1, entryKey: SECRET }),
    ]) {
      await assert.rejects(send(new Client([url, url])), hasCode(code));
    }
    assert.deepEqual(new Set(methods()), new Set(["log.get"]));
  }
});

test("a pass holds for one second, for one node and log", async (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => now);
  const [wrong, right] = [await nodeOf(t, "eve"), await nodeOf(t, "alice")];
  const client = new Client([wrong.url, right.url]);
  const steps = [
    [0, LOG],
    [999, LOG],
    [999, `${LOG}2`],
    [1000, LOG],
    [1000, "alice/plain"],
  ] as const;
  for (const [time, log] of steps) {
    now = time;
    await client.appendLog(log, SECRET, { id: "1" });
  }
  assert.deepEqual(wrong.methods(), ["log.get"]);
  assert.equal(right.methods().join(" ").replaceAll("log.", ""), "get append append get append get append append");
});

test("a node without the reader key makes way for the next", async (t) => {
  const refusal = error(RpcCode.NO_INSTANCE_KEY, { code: "NO_READER_KEY" });
  const keyless = await nodeOf(t, "alice", { "log.append": refusal, "log.read": refusal });
  const urls = [keyless.url, (await nodeOf(t, "alice", { "log.read": emptyPage })).url];
  await assert.rejects(keyless.client.appendLog(LOG, SECRET, { id: "1" }), hasCode("NO_READER_KEY"));
  assert.equal((await new Client(urls).appendLog(LOG, SECRET, { id: "1" })).outcome, "appended");
  assert.equal((await new Client(urls).readLog(LOG, { fromIndex: 8n })).newest, 7n);
});

test("a follower throws NOT_GRANTED at once, and prefers it to the error of a node that is no reader", async (t) => {
  const refusing = async (refusal: object) => (await nodeOf(t, "alice", { "chain.receipt": refusal })).url;
  const client = new Client([
    await refusing(error(RpcCode.NO_INSTANCE_KEY, { code: "NOT_A_READER" })),
    await refusing(error(RpcCode.NOT_FOUND, { code: "NOT_GRANTED", readableFrom: 5 })),
  ]);
  const first = client.followLog(LOG, { fromIndex: 1n, verify, retryMillis: Infinity }).next();
  await assert.rejects(first, (failure: quorate.RpcError) => failure.data.readableFrom === 5n);
});

test("no append to a private log is signed with the caller's key", async () => {
  const signer = { ...quorate.createSigner("ed25519", new Uint8Array(32)), sign: () => assert.fail("it has signed") };
  const data = Buffer.from(SECRET);
  for (const operation of [
    quorate.log.append({ log: LOG, data }),
    quorate.log.batch({ log: LOG, entries: [{ data }] }),
  ]) {
    const signed = quorate.signTransaction(genesis, signer, { operations: [operation], expiryMillis: 1n });
    await assert.rejects(signed, { name: "FormatError", message: /only a node can encrypt/ });
  }
});
