import assert from "node:assert/strict";
import { test } from "node:test";
import { fromHex, kv, log, toHex, verifyAnyReceipt, verifyTransactionContent } from "@quorate/client";
import { callJson } from "../../bin/content.js";
import { genesisNamed, receiptOf, vectors, type Case } from "../support.js";

const genesis = genesisNamed("basic");
const cases = vectors<Case>("receipts.json");

function verify(name: string, id?: string) {
  const receipt = receiptOf(cases.find((given) => given.name === name)!);
  const { claim } = verifyAnyReceipt(genesis, receipt);
  assert.ok(claim.kind === "executed");
  return verifyTransactionContent(genesis, receipt, { id: id ?? toHex(claim.result.transactionId) });
}

test("the operations are proven beside the result", () => {
  const { status, operations } = verify("content: a transaction that succeeded");
  assert.deepEqual([status, operations[0]], ["succeeded", kv.put({ key: "alice/price", value: fromHex("3432") })]);
  assert.equal(verify("content: a transaction that failed").status, "failed");
});

test("the verifier decodes the calls of version 2 of the log", () => {
  assert.deepEqual(callJson(log.append({ log: "a/b", ifRevision: 3n })), { append: { log: "a/b", ifRevision: "3" } });
  assert.deepEqual(callJson(log.share({ log: "a/b", writers: ["c"], retentionMillis: 9n })), {
    share: { log: "a/b", writers: ["c"], retentionMillis: "9" },
  });
});

test("a receipt without content, or of another transaction, is refused", () => {
  assert.throws(() => verify("a transaction that succeeded"), { check: "claim", message: /only the result/ });
  assert.throws(() => verify("content: a transaction that succeeded", "00".repeat(32)), { check: "claim" });
});
