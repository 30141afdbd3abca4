import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, FormatError, log, RpcCode, toHex, verifyAnyReceipt, type ReadLogOptions } from "@quorate/client";
import { OperationSchema } from "@quorate/client/proto/chain";
import { EntrySchema } from "@quorate/client/proto/log";
import { bytesOf, hash } from "#internal/bytes";
import { decodeCanonical, encode } from "#internal/protobuf";
import { readSelection } from "#internal/receipt/range";
import { error, node } from "../servers.js";
import { genesisNamed, receiptOf, vectors, type Case } from "../support.js";

const ALL = "range: all entries, with text, binary and empty data";
const genesis = genesisNamed("log");
const cases = vectors<Case>("receipts.json");
const named = (name: string) => cases.find((given) => given.name === name)!;
const { block, claim } = verifyAnyReceipt(genesis, receiptOf(named(ALL)));
const proof = (name: string) => ({ result: { receipt: named(name).receiptHex } });

function page(newest: number, ...indexes: number[]) {
  const entry = { dataHex: "", member: "bob", key: "", height: 1, timeMillis: 1, hash: "00".repeat(32) };
  return {
    result: {
      log: "@shared",
      oldest: 1,
      newest,
      entries: indexes.map((index) => ({ index, ...entry })),
      asOf: { stale: false, chainId: "aa".repeat(32) },
    },
  };
}

async function read(t: TestContext, vector: string, options: Partial<ReadLogOptions> = {}, ageMillis = 0) {
  const { client } = await node(t, () => proof(vector));
  const clock = t.mock.method(Date, "now", () => Number(block.timeMillis) + ageMillis);
  return client
    .readLog("@shared", { fromIndex: 1n, verify: { genesis }, ...options })
    .finally(() => clock.mock.restore());
}

test("the operations and the first running hash are those of the vectors", () => {
  const expected = vectors<{ genesis: string; operations: string[] }>("transactions.json").find(
    (given) => given.genesis === "log",
  )!;
  const operations = [
    log.append({ log: "@shared", data: bytesOf("hello"), id: "a", ifIndex: 7n }),
    log.trim({ log: "alice/events", before: 3n }),
  ];
  assert.deepEqual(
    operations.map((each) => toHex(encode(OperationSchema, each))),
    expected.operations,
  );
  assert.ok(claim.kind === "entries");
  assert.deepEqual(
    decodeCanonical(EntrySchema, claim.predecessors[0]!).previousHash,
    hash("quorate.log.name.v1@shared"),
  );
});

test("a read asks for a lean answer, and takes the bytes from the text", async (t) => {
  const { result } = page(2, 1, 2);
  const [first, second] = result.entries;
  const entries = [
    { ...first, dataHex: undefined, data: "\ufeff\u00fc" },
    { ...second, dataHex: "ff" },
  ];
  const { server, client } = await node(t, () => ({ result: { ...result, entries } }));
  server.on("request", ({ url }) => assert.match(url!, /lean=true/));
  const range = await client.readLog("@shared", { fromIndex: 1n });
  assert.deepEqual(
    range.entries.map(({ data }) => toHex(data)),
    ["efbbbfc3bc", "ff"],
  );
});

test("a read by key refuses an entry with another key, or before the first index", async (t) => {
  const selection = cases.find((given) => given.selection)!;
  const { client } = await node(t, () => proof(selection.name));
  const verify = { genesis: genesisNamed(selection.genesis), maxAgeMillis: 2n ** 62n };
  const proven = verifyAnyReceipt(verify.genesis, receiptOf(selection));
  const { log, entries } = readSelection(proven.claim, proven.block.chain)!;
  const { entryKey, index } = entries[0]!;
  const found = await client.readLog(log, { entryKey, verify });
  assert.deepEqual([found.entries, found.next], [entries, entries.at(-1)!.index + 1n]);
  for (const options of [{ entryKey: "other" }, { entryKey, fromIndex: index + 1n }, { fromIndex: index }]) {
    await assert.rejects(client.readLog(log, { ...options, verify }), { check: "claim" });
  }
});

test("a verified read accepts the entries that it asked for, and the proven end of the log", async (t) => {
  const { entries } = await read(t, ALL, { limit: 5, minHeight: block.height }, 300_000);
  assert.deepEqual(
    entries.slice(1, 3).map(({ member, id, data }) => [member, id, toHex(data)]),
    [
      ["bob", "\ufeffcafé", "74776f"],
      ["alice", undefined, "00ff0a"],
    ],
  );
  assert.deepEqual((await read(t, "range: beyond the end", { fromIndex: 6n })).entries, []);
});

test("a verified read refuses other entries, a hidden end and an old state", async (t) => {
  await assert.rejects(read(t, "range: an altered entry"), { check: "links" });
  for (const vector of [
    "range: the first entry dropped",
    "range: an absent log",
    "no range: an entry of another log",
  ]) {
    await assert.rejects(read(t, vector), { check: "claim" });
  }
  await assert.rejects(read(t, "range: all entries dropped", { fromIndex: 5n }), { check: "claim" });
  await assert.rejects(read(t, ALL, { limit: 4 }), { check: "claim" });
  await assert.rejects(read(t, "range: beyond the end", { fromIndex: 6n }, 300_001), { check: "age" });
  await assert.rejects(read(t, ALL, { verify: { genesis, maxAgeMillis: 10n } }, 11), { check: "age" });
  await assert.rejects(read(t, ALL, { minHeight: block.height + 1n }), { check: "age" });
  await assert.rejects(read(t, ALL, { verify: { genesis, pin: { ...block, id: block.parent } } }), {
    check: "checkpoint",
  });
});

test("a verified read goes on to the next node after an error that nothing proves", async (t) => {
  const nodes = [await node(t, () => error(RpcCode.NOT_FOUND)), await node(t, () => proof(ALL))];
  const client = new Client(nodes.map(({ url }) => url));
  const { entries } = await client.readLog("@shared", { fromIndex: 1n, verify: { genesis, maxAgeMillis: 2n ** 62n } });
  assert.equal(entries.length, 5);
});

test("a verified follower believes neither the entries nor the silence of log.read", async (t) => {
  const { client } = await node(t, (method, { from, fromIndex }) => {
    if (method === "log.read") return from === 1 ? page(1, 1) : page(1);
    return proof(fromIndex === 1 ? "range: one entry" : "range: all entries dropped");
  });
  const follower = client.followLog("@shared", { fromIndex: 1n, verify: { genesis, maxAgeMillis: 2n ** 62n } });
  assert.deepEqual((await follower.next()).value?.data, bytesOf("one"));
  await assert.rejects(follower.next(), { check: "claim" });
});

test("a verified follower that is behind asks only for receipts, of 8,192 entries", async (t) => {
  const asked: string[] = [];
  const { url } = await node(t, (method, { fromIndex, limit }) => {
    asked.push(`${method} ${fromIndex} ${limit}`);
    return proof(fromIndex === 1 ? "range: one entry" : "range: the first entry dropped");
  });
  const follower = new Client(url, { genesis }).followLog("@shared", {
    fromIndex: 1n,
    verify: { maxAgeMillis: 2n ** 62n },
  });
  await follower.next();
  assert.equal((await follower.next()).value?.index, 2n);
  assert.deepEqual(asked, ["chain.receipt 1 8192", "chain.receipt 2 8192"]);
});

test("a follower gets each entry once while nodes fail, skip and repeat, and ends at a trimmed entry", async (t) => {
  const trimmed = error(RpcCode.NOT_FOUND, { code: "TRIMMED", oldest: 9 });
  const script = [
    page(2, 1, 2),
    undefined,
    error(RpcCode.STALE),
    page(4, 4),
    page(2),
    page(3, 2, 3),
    page(4, 3, 4),
    trimmed,
  ];
  const asked: string[] = [];
  const scripted = (name: string) => node(t, (_, { from }) => script[asked.push(name + from) - 1]);
  const client = new Client([(await scripted("a")).url, (await scripted("b")).url]);
  const seen: bigint[] = [];
  await assert.rejects(
    async () => {
      for await (const { index } of client.followLog("@shared", { fromIndex: 1n })) seen.push(index);
    },
    { data: { code: "TRIMMED", oldest: 9n } },
  );
  assert.deepEqual(seen, [1n, 2n, 3n, 4n]);
  assert.equal(asked.join(" "), "a1 a3 b3 a3 b3 b3 a3 a5");
});

test("a follower ends after retryMillis, and at its signal", async (t) => {
  const { client } = await node(t, (_, { from }) => (from === 1 ? page(2, 1, 2) : error(RpcCode.STALE)));
  await assert.rejects(client.followLog("@shared", { fromIndex: 3n, retryMillis: 1 }).next(), { code: RpcCode.STALE });
  const stop = new AbortController();
  const follower = client.followLog("@shared", { fromIndex: 1n, signal: stop.signal });
  await follower.next();
  stop.abort(new Error("enough"));
  await assert.rejects(follower.next(), /enough/);
});

test("the operations of version 2 have the fields of log_v2.proto", () => {
  assert.equal(toHex(log.append({ log: "a/b", ifRevision: 3n }).call), "0a07" + "0a03612f62" + "2803");
  const share = log.share({ log: "a/b", writers: ["c"], retentionMillis: 9n, expire: true });
  assert.equal(toHex(share.call), "2a0c" + "0a03612f62" + "120163" + "1809" + "2001");
});

test("bad arguments reach no node", async () => {
  const client = new Client("http://127.0.0.1:1");
  await assert.rejects(client.appendLog("events", "x"), FormatError);
  await assert.rejects(client.readLog("events", { fromIndex: 1n }), FormatError);
  await assert.rejects(client.followLog("@shared", { fromIndex: 0n }).next(), FormatError);
  for (const after of ["", "-1", "1:ab"]) {
    await assert.rejects(client.readLog("@shared", { after }), FormatError);
  }
  await assert.rejects(client.readLog("@shared", { fromIndex: 1n, after: "0" }), FormatError);
  for (const start of [{}, { from: "now", last: 1 }, { from: "newest" as never }, { last: -1 }] as const) {
    await assert.rejects(client.followLog("@shared", start).next(), FormatError);
  }
  await assert.rejects(client.readLog("@shared", { fromIndex: 1 as never }), TypeError);
  assert.throws(() => client.subscribe({ topic: "log" as never }, { fromHeight: 1n }), /use followLog/);
});
