import assert from "node:assert/strict";
import { json } from "node:stream/consumers";
import { test, type TestContext } from "node:test";
import { BehindPositionError, Client, HistoryChangedError, RpcCode, toHex, TrimmedError } from "@quorate/client";
import { hash } from "#internal/bytes";
import { error, node, serve } from "../servers.js";
import { genesisNamed, vectors, type Case } from "../support.js";

const [CHAIN, OTHER] = ["aa".repeat(32), "bb".repeat(32)];
const hashAt = (index: number, history = "") => toHex(hash(`${history}${index}`));
const at = (index: number) => `${CHAIN}:${index}:${hashAt(index)}`;

/** A node's log, which a test may change. */
type Log = { newest: number; oldest?: number; chainId?: string; history?: string };

function page({ newest, oldest = 1, chainId = CHAIN, history }: Log, from = oldest) {
  const asOf = { stale: false, chainId };
  if (from < oldest) return error(RpcCode.NOT_FOUND, { code: "TRIMMED", oldest, asOf });
  const entry = { index: from, dataHex: "", member: "bob", key: "", height: 1, timeMillis: 1 };
  const entries = from <= newest ? [{ ...entry, hash: hashAt(from, history) }] : [];
  const previousHash = newest < from - 1 ? undefined : hashAt(from - 1, history);
  return { result: { log: "@shared", oldest, newest, entries, previousHash, asOf } };
}

type Answer = Parameters<typeof node>[1];
const holding =
  (log: Log): Answer =>
  (_, { from }) =>
    page(log, from!);
const down: Answer = () => undefined;

async function clientOf(t: TestContext, ...answers: Answer[]) {
  return new Client(await Promise.all(answers.map(async (answer) => (await node(t, answer)).url)));
}

async function readAfter(t: TestContext, after: string, ...answers: Answer[]) {
  const { entries } = await (await clientOf(t, ...answers)).readLog("@shared", { after });
  return entries.map(({ position }) => position);
}

test("a read continues each form of a position, and checks the parts that it has", async (t) => {
  assert.deepEqual(await readAfter(t, at(2), holding({ newest: 3 })), [at(3)]);
  assert.deepEqual(await readAfter(t, at(2), holding({ newest: 2 })), []);
  const restarted = holding({ newest: 3, chainId: OTHER });
  assert.deepEqual(await readAfter(t, `2:${hashAt(2)}`, restarted), [`${OTHER}:3:${hashAt(3)}`]);
  assert.equal((await readAfter(t, "2", holding({ newest: 3, history: "other" }))).length, 1);
  assert.deepEqual(await readAfter(t, "9", holding({ newest: 3 })), []);
});

for (const [name, answer] of [
  ["other entries before the next one", holding({ newest: 3, history: "other" })],
  ["other entries up to the end of the log", holding({ newest: 2, history: "other" })],
  ["another chain", holding({ newest: 3, chainId: OTHER })],
  ["another chain with a shorter log", holding({ newest: 1, chainId: OTHER })],
  ["another chain that has trimmed the entry", holding({ oldest: 5, newest: 5, chainId: OTHER })],
  ["another chain that lacks minHeight", () => error(RpcCode.STALE, { chainId: OTHER })],
] as const) {
  test(`a read stops at ${name}`, async (t) => {
    await assert.rejects(readAfter(t, at(2), answer), HistoryChangedError);
  });
}

test("a read passes over a shorter log, and says so if no node has a longer one", async (t) => {
  assert.deepEqual(await readAfter(t, at(2), holding({ newest: 1 }), holding({ newest: 3 })), [at(3)]);
  await assert.rejects(readAfter(t, at(2), down, holding({ newest: 1 })), { name: "BehindPositionError", newest: 1n });
});

test("a trimmed entry is an error with the oldest index", async (t) => {
  await assert.rejects(
    readAfter(t, at(2), holding({ oldest: 5, newest: 5 })),
    (error) => error instanceof TrimmedError && error.oldest === 5n,
  );
});

test("a follower reports a shorter log once, and waits beyond retryMillis", async (t) => {
  const ends = [1, 1, 3];
  const client = await clientOf(t, (_, { from }) => page({ newest: ends.shift()! }, from!));
  const reported: bigint[] = [];
  const onBehind = ({ newest }: BehindPositionError) => reported.push(newest);
  const { value } = await client.followLog("@shared", { after: at(2), onBehind, retryMillis: 0 }).next();
  assert.deepEqual([value?.position, reported], [at(3), [1n]]);
});

for (const change of [{ history: "other" }, { chainId: OTHER }]) {
  test(`a follower from an index notices another ${Object.keys(change)} after its first entry`, async (t) => {
    const log = { newest: 3 };
    const follower = (await clientOf(t, holding(log))).followLog("@shared", { fromIndex: 2n });
    assert.equal((await follower.next()).value?.position, at(2));
    Object.assign(log, change);
    await assert.rejects(follower.next(), HistoryChangedError);
  });
}

for (const [start, oldest, expected] of [
  [{ from: "oldest" }, 5, 3n],
  [{ from: "now" }, 3, 7n],
  [{ last: 2 }, 3, 5n],
  [{ last: 9 }, 5, 5n],
  [{ last: 2 }, 6, 6n],
] as const) {
  test(`${JSON.stringify(start)} of the entries 3 to 6 is ${expected} if the oldest is then ${oldest}`, async (t) => {
    const first = [{ oldest: 3, newest: 6 }];
    const client = await clientOf(t, (_, { from }) => page(first.pop() ?? { oldest, newest: 7 }, from!));
    assert.equal((await client.followLog("@shared", start).next()).value?.index, expected);
  });
}

test("a follower from the oldest entry skips none after its first", async (t) => {
  const log = { oldest: 1, newest: 5 };
  const follower = (await clientOf(t, holding(log))).followLog("@shared", { from: "oldest" });
  await follower.next();
  log.oldest = 4;
  await assert.rejects(follower.next(), TrimmedError);
});

for (const start of [{ from: "oldest" }, { last: 99 }] as const) {
  test(`${JSON.stringify(start)} begins although each index that the follower learns has expired`, async (t) => {
    const log = { oldest: 1, newest: 100 };
    const client = await clientOf(t, (_, { from }) => ((log.oldest += 3), page(log, from)));
    assert.equal((await client.followLog("@shared", start).next()).value?.index, BigInt(log.oldest));
  });
}

test("a follower asks for smaller pages until one arrives", async (t) => {
  const { client } = await serve(
    t,
    async (request, response) => {
      const { params } = (await json(request)) as { params: { limit: number } };
      if (params.limit <= 125) response.end(JSON.stringify(page({ newest: 1 })));
    },
    { timeoutMillis: 300 },
  );
  assert.equal((await client.followLog("@shared", { from: "oldest" }).next()).value?.index, 1n);
});

const genesis = genesisNamed("log");
const verify = { genesis, maxAgeMillis: 2n ** 62n };
const cases = vectors<Case>("receipts.json");
const named = (name: string) => cases.find((given) => given.name === name)!;
const proving =
  (name: string): Answer =>
  () => ({ result: { receipt: named(name).receiptHex } });
const ALL = "range: all entries, with text, binary and empty data";
const proven = named(ALL).entries!.map((entry) => `${genesis.chainId}:${entry}`);

async function readVerified(t: TestContext, after: string, ...answers: Answer[]) {
  const { entries } = await (await clientOf(t, ...answers)).readLog("@shared", { after, verify });
  return entries.map(({ position }) => position);
}

test("a verified read compares the position with the proven running hash", async (t) => {
  const [rest, end] = [proving("range: the first entry dropped"), proving("range: beyond the end")];
  assert.deepEqual(await readVerified(t, `0:${toHex(hash("quorate.log.name.v1@shared"))}`, proving(ALL)), proven);
  assert.deepEqual(await readVerified(t, proven[0]!, rest), proven.slice(1, 3));
  assert.deepEqual(await readVerified(t, proven[4]!, end), []);
  await assert.rejects(readVerified(t, `1:${OTHER}`, rest), HistoryChangedError);
  await assert.rejects(readVerified(t, `5:${OTHER}`, end), HistoryChangedError);
  await assert.rejects(readVerified(t, proven[0]!.replace(genesis.chainId, OTHER), rest), HistoryChangedError);
  await assert.rejects(readVerified(t, `6:${OTHER}`, end), BehindPositionError);
});

for (const [name, foreign] of [
  ["proves", proving("a transaction that succeeded")],
  ["names", () => error(RpcCode.STALE, { chainId: OTHER })],
] as const) {
  test(`a verified reader passes over a node that ${name} another chain, and stops if no other answers`, async (t) => {
    assert.deepEqual(await readVerified(t, "0", foreign, proving(ALL)), proven);
    const follower = (await clientOf(t, down, foreign)).followLog("@shared", { fromIndex: 1n, verify });
    await assert.rejects(follower.next(), HistoryChangedError);
    await assert.rejects(
      readVerified(t, "0", foreign, () => error(RpcCode.STALE)),
      { code: RpcCode.STALE },
    );
  });
}

for (const [name, liar] of [
  ["alters an entry", proving("range: an altered entry")],
  ["drops the first entry", proving("range: the first entry dropped")],
  ["denies the entry", () => error(RpcCode.NOT_FOUND, { code: "TRIMMED", oldest: 2 })],
] as const) {
  test(`a verified reader passes over a node that ${name}, and stops if no other answers`, async (t) => {
    assert.deepEqual(await readVerified(t, "0", liar, proving(ALL)), proven);
    await assert.rejects(readVerified(t, "0", down, liar), { name: "ReceiptRefusedError" });
  });
}

test("a verified follower from the oldest entry refuses a later one", async (t) => {
  const first = async (answer: Answer) =>
    (await (await clientOf(t, answer)).followLog("@shared", { from: "oldest", verify }).next()).value?.index;
  await assert.rejects(first(proving("range: the first entry dropped")), { check: "claim" });
});

test("the index of an id is proven, and so is its absence", async (t) => {
  const options = { verify: { genesis: genesisNamed("log-v2"), maxAgeMillis: 2n ** 62n } };
  const find = async (member: string, vector: string) =>
    (await clientOf(t, proving(`log 2: ${vector}`))).findInLog("alice/orders", "two", { member, ...options });
  assert.equal(await find("bob", "an id"), 2n);
  assert.equal(await find("alice", "an id that another member has not used"), undefined);
  await assert.rejects(find("bob", "an id that another member has not used"), { check: "claim" });
});
