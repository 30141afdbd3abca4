import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, RpcCode, type AppendOutcome } from "@quorate/client";
import { error, node } from "../servers.js";

interface Sent {
  producer?: string;
  previous?: number;
  entries: { id?: string; dataHex: string }[];
}

type Instead = (sent: Sent, call: number) => object | undefined | null | Promise<null>;

/** A node that appends all that it gets, unless `instead` has another answer than null. */
async function appending(t: TestContext, instead: Instead = () => null, member = "acme") {
  const calls: Sent[] = [];
  const served = await node<Sent>(t, async (method, sent) => {
    if (method !== "log.appendBatch") return { result: { member } };
    const other = await instead(sent, calls.push(sent));
    const entries = sent.entries.map((_, i) => ({ outcome: "appended", index: (sent.previous ?? 0) + i + 1 }));
    return other === null ? { result: { member, entries, height: 1, txId: "07" } } : other;
  });
  return { ...served, calls };
}

const many = (length: number) => Array.from({ length }, () => ({ data: "x" }));
const never = () => new Promise<null>(() => {});
const failed = (code: string) => error(RpcCode.TRANSACTION_FAILED, { code });

test("appends share a producer for an hour, and those that overlap have one each", async (t) => {
  const { client, calls } = await appending(t);
  const append = () => client.appendLog("@shared", "x");
  const { id } = await append();
  const producer = /^(auto:\d+:[\w-]{16})-1$/.exec(id!)![1];
  assert.equal((await client.appendAll("@shared", many(2)))[1]!.id, `${producer}-3`);
  const together = await Promise.all([append(), append()]);
  assert.equal(together[0].id, `${producer}-4`);
  assert.match(together[1].id!, /-1$/);
  const later = Date.now() + 3_600_001;
  t.mock.method(Date, "now", () => later);
  await append();
  assert.equal(new Set(calls.map(({ producer }) => producer)).size, 3);
});

test("a lost append is repeated with its number at the same member, and a producer never changes its member", async (t) => {
  const lost: Instead = (_, call) => (call === 1 ? undefined : error(RpcCode.OVERLOADED));
  const nodes = [
    await appending(t, lost),
    await appending(t, undefined, "bolt"),
    await appending(t, (_, call) => (call === 1 ? null : error(RpcCode.OVERLOADED))),
  ] as const;
  const client = new Client(nodes.map(({ url }) => url));
  await client.appendLog("@shared", "x");
  assert.deepEqual([nodes[1].calls, nodes[2].calls], [[], nodes[0].calls]);
  await client.appendLog("@shared", "y");
  assert.equal(nodes[1].calls[0]!.previous, 0);
  assert.notEqual(nodes[1].calls[0]!.producer, nodes[0].calls[0]!.producer);
});

test("a failed append names its id, and its producer is not used again", async (t) => {
  const { client, calls } = await appending(t, (_, call) => (call === 1 ? undefined : null));
  const { id, outcomeUnknown } = await client.appendLog("@shared", "x").catch((error) => error);
  assert.deepEqual([id, outcomeUnknown], [`${calls[0]!.producer}-1`, true]);
  await client.appendLog("@shared", "y");
  assert.notEqual(calls[1]!.producer, calls[0]!.producer);
});

for (const [name, refusal] of [
  ["INVALID_PARAMS", error(RpcCode.INVALID_PARAMS)],
  ["OLD_LOG_MODULE", error(RpcCode.NOT_FOUND, { code: "OLD_LOG_MODULE" })],
  ["PRODUCER_FENCED", failed("PRODUCER_FENCED")],
] as const) {
  test(`after ${name}, entries go under their ids, and no producer is tried for ten seconds`, async (t) => {
    const { client, calls } = await appending(t, ({ producer }) => (producer ? refusal : null));
    const ids = (await client.appendAll("@shared", many(2))).map(({ id }) => id);
    assert.deepEqual(ids, [`${calls[0]!.producer}-1`, `${calls[0]!.producer}-2`]);
    assert.deepEqual(
      calls[1]!.entries.map(({ id }) => id),
      ids,
    );
    await client.appendLog("@shared", "x");
    const later = Date.now() + 10_001;
    t.mock.method(Date, "now", () => later);
    await client.appendLog("@shared", "x");
    assert.deepEqual(
      calls.map(({ producer }) => !!producer),
      [true, false, false, true, false],
    );
  });
}

test("a wrong clock does not keep an append from the log", async (t) => {
  const { client } = await appending(t, ({ producer }) => (producer ? failed("PRODUCER_EXPIRED") : null));
  assert.doesNotMatch((await client.appendLog("@shared", "x")).id!, /^auto:/);
});

test("four calls are under way, and those after a failed one are abandoned", async (t) => {
  // The calls have grown to their full size after these entries.
  const grown = 256 + 512 + 1024 + 2048 + 2 * 4096;
  const allArrived = Promise.withResolvers<void>();
  let waiting = 0;
  const { client } = await node<Sent>(t, async (method, { previous = 0, entries }) => {
    if (method !== "log.appendBatch") return { result: { member: "acme" } };
    if (previous < grown) {
      const outcomes = entries.map((_, i) => ({ outcome: "appended", index: previous + i + 1 }));
      return { result: { member: "acme", entries: outcomes, height: 1, txId: "07" } };
    }
    if (++waiting === 4) allArrived.resolve();
    await (previous === grown ? allArrived.promise : never());
    return failed("STATE_QUOTA_EXCEEDED");
  });
  const { outcomes } = await client.appendAll("@shared", many(grown + 4 * 4096 + 5)).catch((error) => error);
  const groups = Map.groupBy(outcomes as AppendOutcome[], ({ status }) => status);
  assert.deepEqual(
    [...groups].map(([status, { length }]) => `${length} ${status}`),
    [`${grown} appended`, `${4 * 4096} unknown`, "5 not appended"],
  );
});

test("bytes go in base64, and in hex to a node that has refused that", async (t) => {
  const refusal = { error: { code: RpcCode.INVALID_PARAMS, message: "must be hexadecimal digits, two per byte" } };
  const { client, calls } = await appending(t, ({ entries }) => (entries[0]!.dataHex.includes(":") ? refusal : null));
  for (const id of ["a", "b"]) await client.appendAll("@shared", [{ id, data: new Uint8Array(33) }]);
  assert.deepEqual(
    calls.map(({ entries }) => entries[0]!.dataHex),
    [`base64:${"A".repeat(44)}`, "00".repeat(33), "00".repeat(33)],
  );
});

test("a call with keys and headers stays below the limit of a request", async (t) => {
  const { client, calls } = await appending(t);
  const headers = Array(64).fill({ name: "\n", value: "v".repeat(20) });
  await client.appendAll("@shared", Array(900).fill({ data: "x".repeat(300), entryKey: "k".repeat(99), headers }));
  assert.ok(calls.every((sent) => JSON.stringify(sent).length < 2 ** 20 - 200));
});
