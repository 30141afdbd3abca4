import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, FormatError, IncompleteAppendError, RpcCode, type AppendOutcome } from "@quorate/client";
import { error, node } from "../servers.js";

const DONE = { result: { outcome: "repeated", index: 1, height: 1, txId: "07" } };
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
  ["without an id", "acme", "acme", undefined],
  ["with an empty id", "acme", "acme", ""],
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

test("ifRevision is sent only if it is given, because a node of 0.4.0 refuses it", async (t) => {
  const sent: unknown[] = [];
  const { client } = await node(t, (_, { ifRevision }) => (sent.push(ifRevision), DONE));
  await client.appendLog("acme/orders", "x", { ifRevision: 3n });
  await client.appendLog("acme/orders", "x");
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
    return isFirst ? { result: { member, entries } } : later({ result: { member, entries } });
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
  ["aaacnnn", { result: { member: "acme", entries: [{ outcome: "conflict" }] } }],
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
