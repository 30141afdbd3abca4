import assert from "node:assert/strict";
import { test } from "node:test";
import { fromHex, kv, toHex, verifyAnyReceipt, verifyTransactionContent } from "@quorate/client";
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

test("a receipt without content, or of another transaction, is refused", () => {
  assert.throws(() => verify("a transaction that succeeded"), { check: "claim", message: /only the result/ });
  assert.throws(() => verify("content: a transaction that succeeded", "00".repeat(32)), { check: "claim" });
});
