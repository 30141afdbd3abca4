import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, FormatError, RpcCode, verifyAnyReceipt, type VerifiedReadOptions } from "@quorate/client";
import { answer, error, serve } from "../servers.js";
import { genesisNamed, receiptOf, vectors, type Case } from "../support.js";

const [PRESENT, ABSENT] = ["a key", "an absent key, at another leaf"];
const genesis = genesisNamed("basic");
const cases = vectors<Case>("receipts.json");
const named = (name: string) => cases.find((given) => given.name === name)!;
const { block } = verifyAnyReceipt(genesis, receiptOf(named(PRESENT)));

function keyOf(name: string): string {
  const { claim } = verifyAnyReceipt(genesis, receiptOf(named(name)));
  assert.ok(claim.kind === "entry");
  return claim.entry.name;
}

/** Reads from a node that answers every call with the receipt of this vector. */
async function read(t: TestContext, vector: string, key: string, options: VerifiedReadOptions = {}, ageMillis = 0) {
  const { client } = await serve(t, answer({ result: { receipt: named(vector).receiptHex } }));
  const clock = t.mock.method(Date, "now", () => Number(block.timeMillis) + ageMillis);
  return client.getVerified(genesis, key, options).finally(() => clock.mock.restore());
}

test("a verified read accepts a receipt at the limits of age and height", async (t) => {
  assert.ok((await read(t, PRESENT, keyOf(PRESENT), { minHeight: block.height }, 300_000)).entry);
});

test("a verified read refuses a forged value, another key, an old receipt and a short name", async (t) => {
  const key = keyOf(PRESENT);
  await assert.rejects(read(t, "another value", key), { check: "proof" });
  await assert.rejects(read(t, ABSENT, key), { check: "claim" });
  await assert.rejects(read(t, PRESENT, key, {}, 300_001), { check: "age" });
  await assert.rejects(read(t, PRESENT, key, { maxAgeMillis: 10n }, 11), { check: "age" });
  await assert.rejects(read(t, PRESENT, key, { minHeight: block.height + 1n }), { check: "age" });
  await assert.rejects(read(t, PRESENT, "colour"), FormatError);
});

test("a verified read goes on to the next node after a forged value", async (t) => {
  const at = async (vector: string) => (await serve(t, answer({ result: { receipt: named(vector).receiptHex } }))).url;
  const client = new Client([await at("another value"), await at(PRESENT)]);
  assert.ok((await client.getVerified(genesis, keyOf(PRESENT), { maxAgeMillis: 2n ** 62n })).entry);
});

test("a verified read goes on to the next node after an error, and reports it if all nodes agree", async (t) => {
  const refusing = (await serve(t, answer(error(RpcCode.INVALID_PARAMS)))).url;
  const honest = (await serve(t, answer({ result: { receipt: named(PRESENT).receiptHex } }))).url;
  const get = (...nodes: string[]) =>
    new Client(nodes).getVerified(genesis, keyOf(PRESENT), { maxAgeMillis: 2n ** 62n });
  assert.ok((await get(refusing, honest)).entry);
  await assert.rejects(get(refusing, refusing), { code: RpcCode.INVALID_PARAMS });
});

test("a node learns the timeout, and the answer to another request is not believed", async (t) => {
  const paths: unknown[] = [];
  const { client } = await serve(
    t,
    (request, response) => (paths.push(request.url), answer({ id: 1, result: {} })(request, response)),
    { timeoutMillis: 120_000 },
  );
  await assert.rejects(client.call("kv.put"), { message: /another request/, outcomeUnknown: true });
  assert.deepEqual(paths, ["/?timeoutMillis=120000"]);
});
