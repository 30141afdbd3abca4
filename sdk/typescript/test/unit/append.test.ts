import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import {
  Client,
  FormatError,
  IncompleteAppendError,
  RpcCode,
  verifyLog,
  type AppendOutcome,
  type LogEntry,
} from "@quorate/client";
import { error, node } from "../servers.js";
import { genesisNamed, receiptOf, vectors, type Case } from "../support.js";

const DONE = { result: { outcome: "repeated", index: 1, height: 1, txId: "07" } };
const TRANSACTION = { height: 1, txId: "07" };
const LOST = undefined;

/** Each node has a member, or keeps it secret, and one answer to all appends. */
async function clientOf(t: TestContext, ...nodes: [member: string | undefined, answer: object | undefined][]) {
  const [appendedAt, identified, urls]: [number[], number[], string[]] = [[], [], []];
  for (const [i, [member, answer]] of nodes.entries()) {
    const { url } = await node(t, (method) => {
      if (method === "chain.upgrade") return { result: {} };
      (method === "log.append" ? appendedAt : identified).push(i);
      if (method === "log.append") return answer;
      return member ? { result: { member } } : error(RpcCode.PERMISSION_DENIED);
    });
    urls.push(url);
  }
  const client = new Client(urls);
  return { append: (id?: string) => client.appendLog("@shared", "x", { id }), appendedAt, identified };
}

for (const [name, failure] of [
  ["a lost connection", LOST],
  ["NOT_FINAL_IN_TIME", error(RpcCode.NOT_FINAL_IN_TIME, { txId: "07" })],
] as const) {
  test(`after ${name}, an append with an id is repeated at the same member only`, async (t) => {
    const { append, appendedAt } = await clientOf(t, ["acme", failure], ["bolt", DONE], ["acme", DONE]);
    assert.equal((await append("a")).outcome, "repeated");
    assert.deepEqual(appendedAt, [0, 2]);
  });
}

test("a node is asked for its member once", async (t) => {
  const { append, identified } = await clientOf(t, ["acme", DONE], ["acme", DONE]);
  await append("a");
  await append("b");
  assert.deepEqual(identified, [0]);
});

for (const [name, first, second, id] of [
  ["at the only node of a member", "acme", "bolt", "a"],
  ["at a node whose member is unknown", undefined, undefined, "a"],
] as const) {
  test(`an append ${name} is not repeated, and its outcome stays unknown`, async (t) => {
    const { append, appendedAt } = await clientOf(t, [first, LOST], [second, DONE]);
    await assert.rejects(append(id), { kind: "unavailable", outcomeUnknown: true });
    assert.deepEqual(appendedAt, [0]);
  });
}

test("a refusal leaves the outcome unknown only if an earlier node may have signed", async (t) => {
  const full = error(RpcCode.TRANSACTION_REFUSED, { code: "MEMPOOL_FULL" });
  const refused = await clientOf(t, ["acme", error(RpcCode.OVERLOADED)], ["bolt", full]);
  await assert.rejects(refused.append("a"), { outcomeUnknown: false });
  assert.deepEqual(refused.appendedAt, [0, 1]);
  const lost = await clientOf(t, ["acme", LOST], ["acme", full]);
  await assert.rejects(lost.append("a"), { outcomeUnknown: true });
});

test("ifRevision is sent only if it is given", async (t) => {
  const sent: unknown[] = [];
  const { client } = await node(t, (_, { ifRevision }) => (sent.push(ifRevision), DONE));
  await client.appendLog("acme/orders", "x", { id: "a", ifRevision: 3n });
  await client.appendLog("acme/orders", "x", { id: "b" });
  assert.deepEqual(sent, [3, undefined]);
});

const ENTRIES = Array.from({ length: 7 }, (_, i) => ({ id: `id-${i}`, data: "x" }));
const statuses = (outcomes: AppendOutcome[]) => outcomes.map(({ status }) => status[0]).join("");

/** A node that takes three entries at a time. From the second batch on, `later` may replace its answer. */
async function batching(
  t: TestContext,
  member: string,
  ids: string[],
  later = (answer: object): object | undefined => answer,
) {
  const { url } = await node(t, (method, params) => {
    if (method !== "log.appendBatch") return { result: { member } };
    const isFirst = ids.length === 0;
    const entries = (params.entries as unknown as { id: string }[]).slice(0, 3).map(({ id }) => {
      const known = ids.indexOf(`${member} ${id}`) + 1;
      return known
        ? { outcome: "repeated", index: known }
        : { outcome: "appended", index: ids.push(`${member} ${id}`) };
    });
    const result = { member, entries, ...TRANSACTION };
    return isFirst ? { result } : later({ result });
  });
  return url;
}

test("a lost answer to a batch is repeated, and all batches go to one member", async (t) => {
  const ids: string[] = [];
  const nodes = [
    await batching(t, "acme", ids, () => LOST),
    await batching(t, "bolt", ids),
    await batching(t, "acme", ids),
  ];
  assert.equal(statuses(await new Client(nodes).appendAll("@shared", ENTRIES)), "aaarrra");
  assert.deepEqual(
    ids,
    ENTRIES.map(({ id }) => `acme ${id}`),
  );
});

for (const [expected, answer] of [
  ["aaauuuu", LOST],
  ["aaannnn", error(RpcCode.TRANSACTION_FAILED)],
  ["aaacnnn", { result: { member: "acme", entries: [{ outcome: "conflict", conflictIndex: 1 }], ...TRANSACTION } }],
] as const) {
  test(`a failure says what became of each entry: ${expected}`, async (t) => {
    const client = new Client(await batching(t, "acme", [], () => answer));
    const stopped = await client.appendAll("@shared", ENTRIES).catch((error) => error);
    assert.ok(stopped instanceof IncompleteAppendError);
    assert.deepEqual([statuses(stopped.outcomes), stopped.member], [expected, "acme"]);
  });
}

test("one bad entry, or a member without a node, keeps all entries from being sent", async (t) => {
  const ids: string[] = [];
  const client = new Client(await batching(t, "acme", ids));
  for (const bad of [ENTRIES[0]!, { id: "", data: "" }, { id: "large", data: new Uint8Array(61_441) }]) {
    await assert.rejects(client.appendAll("@shared", [...ENTRIES, bad]), FormatError);
  }
  await assert.rejects(client.appendAll("@shared", ENTRIES, { member: "bolt" }), /no node of this client/);
  assert.deepEqual(ids, []);
});

type Sent = { id: string; dataHex: string }[];
const many = (count: number, data = "x") => Array.from({ length: count }, (_, i) => ({ id: `${i}`, data }));

/** A node that appends all that it gets, unless `instead` has another answer. */
async function counting(
  t: TestContext,
  instead: (size: number, call: number) => object | undefined | null = () => null,
) {
  const calls: Sent[] = [];
  const { client } = await node(t, (method, params) => {
    if (method !== "log.appendBatch") return { result: { member: "acme" } };
    const sent = params.entries as unknown as Sent;
    const other = instead(sent.length, calls.push(sent));
    const entries = sent.map(({ id }) => ({ outcome: "appended", index: Number(id) + 1 }));
    return other === null ? { result: { member: "acme", entries, ...TRANSACTION } } : other;
  });
  return { client, calls, sizes: () => calls.map(({ length }) => length) };
}

test("calls grow to 4,096 entries, and stay below the limit of a request", async (t) => {
  const small = await counting(t);
  assert.equal((await small.client.appendAll("@shared", many(12_100))).at(-1)?.index, 12_100n);
  assert.deepEqual(small.sizes(), [256, 512, 1024, 2048, 4096, 4096, 68]);
  const large = await counting(t);
  await large.client.appendAll("@shared", many(230, "x".repeat(8000)));
  assert.deepEqual(large.sizes(), [6, 12, 24, 49, 65, 65, 9]);
  assert.ok(large.calls.every((entries) => JSON.stringify(entries).length < 2 ** 20 - 500));
});

test("a larger call that fails is repeated at the first size", async (t) => {
  const { client, sizes } = await counting(t, (size) => (size > 256 ? error(RpcCode.INVALID_PARAMS) : null));
  assert.equal(statuses(await client.appendAll("@shared", many(800))), "a".repeat(800));
  assert.deepEqual(sizes(), [256, 512, 256, 288, 256, 32]);
});

const FIRST_ONLY = { result: { member: "acme", entries: [{ outcome: "appended", index: 257 }], ...TRANSACTION } };
for (const [name, second, expected] of [
  ["was lost", LOST, "a".repeat(256) + "u".repeat(512)],
  ["was answered in part", FIRST_ONLY, "a".repeat(257) + "u".repeat(511)],
  ["was refused", error(RpcCode.INVALID_PARAMS), "a".repeat(256) + "n".repeat(512)],
] as const) {
  test(`a refusal does not hide what may become of a larger call that ${name}`, async (t) => {
    const { client } = await counting(t, (_, call) =>
      call === 1 ? null : call === 2 ? second : error(RpcCode.TRANSACTION_FAILED),
    );
    const stopped = await client.appendAll("@shared", many(800)).catch((error) => error);
    assert.equal(statuses(stopped.outcomes), expected + "n".repeat(32));
  });
}

const RANGE = vectors<Case>("receipts.json").find(({ name }) => name.startsWith("log 3: the only leaf"))!;
const genesis = genesisNamed(RANGE.genesis);
const verify = { maxAgeMillis: 2n ** 62n };

test("with a genesis, an append is believed only if the log has its entry", async (t) => {
  const log = RANGE.range!.split(" ")[0]!;
  const fromIndex = BigInt(RANGE.entries![0]!.split(":")[0]!);
  const [entry] = verifyLog(genesis, receiptOf(RANGE), { log, fromIndex, limit: 1 }).entries as [LogEntry];
  const { id, member, data, entryKey, headers } = entry;
  const entries = [{ outcome: "appended", index: Number(entry.index) }];
  const result = { member, ...entries[0], entries, ...TRANSACTION, receipt: RANGE.receiptHex };
  const client = new Client((await node(t, () => ({ result }))).url, { genesis });
  const same = { id, entryKey, headers, verify };
  assert.equal((await client.appendLog(log, data, same)).outcome, "appended");
  const unproven = { name: "UnprovenAppendError", outcomeUnknown: true, message: /not the one that was appended/ };
  await assert.rejects(client.appendLog(log, "other", same), unproven);
  for (const other of [{ id: "other" }, { id: undefined }, { entryKey: "other" }, { headers: headers!.slice(1) }]) {
    await assert.rejects(client.appendLog(log, data, { ...same, ...other }), unproven);
  }
  await assert.rejects(client.appendLog(log, data, { id }), { name: unproven.name, message: /check age/ });
  const stopped = await client.appendAll(log, many(1), { verify }).catch((error) => error);
  assert.deepEqual([statuses(stopped.outcomes), stopped.cause.name], ["u", unproven.name]);
  assert.equal((await client.appendLog(log, "other", { verify: false })).outcome, "appended");
});
