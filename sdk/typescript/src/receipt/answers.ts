// A node can send a valid receipt of something else, so each of these functions takes the caller's question.
import { fromBinary, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { requireBigInt, requireId, requireObject, requireText } from "../arguments.js";
import { equal, fromHex } from "../bytes.js";
import { check } from "../errors.js";
import { OperationResultSchema, type OperationResult } from "../gen/quorate/chain_pb.js";
import { EntrySchema, type Entry } from "../gen/quorate/kv_pb.js";
import type { TransactionResult, TransactionResult_Failure } from "../gen/quorate/transaction_pb.js";
import type { Genesis } from "../genesis.js";
import { requireSchema, tryDecode } from "../protobuf.js";
import { tableOf } from "./claims.js";
import { contentFacts, type ContentFacts } from "./content.js";
import { readDecision, type DecisionFacts } from "./decision.js";
import { answers, readRange, readSelection, requireRangeQuery, type LogRange, type OpenRangeQuery } from "./range.js";
import { verifyAnyReceipt, type Pin, type Proven } from "./verify.js";

/** The result of a transaction that a block has executed. */
export type Execution =
  { status: "succeeded"; results: OperationResult[] } | { status: "failed"; failure: TransactionResult_Failure };

/** The final fate of a transaction. */
export type Outcome = Execution | { status: "expired" };

const OTHER_CLAIM = "it proves something else: check that you use the full name or the right id, or ask another node";

/**
 * Proves an entry of any table, named as `MODULE/TABLE`. Without `entry`, its absence is proven.
 * @throws `ReceiptRefusedError`
 */
export function verifyEntry<D extends DescMessage>(
  genesis: Genesis,
  receipt: Uint8Array,
  row: { table: string; key: string; schema: D },
  pin?: Pin,
): Proven<{ entry?: MessageShape<D> }> {
  requireObject("the argument with the table, key and schema", row);
  const { table, key, schema } = row;
  requireSchema(schema);
  requireText("the table", table);
  requireText("the key", key);
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  check("claim", claim.kind === "entry", OTHER_CLAIM);
  check("claim", tableOf(claim.entry.kind) === table && claim.entry.name === key, OTHER_CLAIM);
  const entry = tryDecode(schema, claim.entry.value);
  check("claim", entry || !claim.entry.value, `the value is no ${schema.typeName}: pass the table's schema`);
  return { block, entry };
}

/**
 * Proves a key of the key-value store. Without `entry`, its absence is proven.
 * @throws `ReceiptRefusedError`
 */
export function verifyKey(genesis: Genesis, receipt: Uint8Array, key: string, pin?: Pin): Proven<{ entry?: Entry }> {
  return verifyEntry(genesis, receipt, { table: "kv/values", key, schema: EntrySchema }, pin);
}

/**
 * Proves consecutive entries of a log from `fromIndex` on, or else from the oldest. There may be fewer than `limit`,
 * but none only if it is proven that the log ends before that index. With `entryKey`, it proves entries with that key,
 * **but not that none is left out**.
 * @throws `ReceiptRefusedError`
 */
export function verifyLog(genesis: Genesis, receipt: Uint8Array, query: OpenRangeQuery, pin?: Pin): Proven<LogRange> {
  requireRangeQuery(query);
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const isByKey = query.entryKey !== undefined;
  const range = (isByKey ? readSelection : readRange)(claim, block.chain);
  check(
    "claim",
    range && answers(range, query),
    "it does not prove the entries that you asked for: check the log, index and limit, or ask another node",
  );
  return { block, ...range, previousHash: isByKey ? undefined : range.previousHash };
}

/**
 * Proves a decision with all its votes, or its absence. **This is no approval:** act only on `requireApproval`.
 * @throws `ReceiptRefusedError`
 */
export function verifyDecision(
  genesis: Genesis,
  receipt: Uint8Array,
  topic: string,
  pin?: Pin,
): Proven<{ decision?: DecisionFacts }> {
  requireText("the topic", topic);
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  check("claim", claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.name === topic, OTHER_CLAIM);
  const decision = readDecision(claim.entry, block.timeMillis);
  check("claim", decision || !claim.entry.value, "the decision cannot be decoded: upgrade this client");
  return { block, decision };
}

/**
 * Proves that a transaction succeeded, failed or, given the expiry that was signed, will never execute.
 * @throws `ReceiptRefusedError`
 */
export function verifyTransaction(
  genesis: Genesis,
  receipt: Uint8Array,
  transaction: { id: string; expiryMillis?: bigint },
  pin?: Pin,
): Proven<Outcome> {
  requireId("the id of the transaction", transaction?.id);
  if (transaction.expiryMillis !== undefined) requireBigInt("the expiry", transaction.expiryMillis);
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const id = fromHex(transaction.id);
  if (claim.kind === "unexecuted") {
    check("claim", equal(claim.id, id), OTHER_CLAIM);
    check("claim", claim.expiryMillis === transaction.expiryMillis, "its expiry is not the one that you passed");
    return { block, status: "expired" };
  }
  check("claim", claim.kind === "executed" && equal(claim.result.transactionId, id), OTHER_CLAIM);
  return { block, ...executionOf(claim.result) };
}

/**
 * Proves the sender and operations of a transaction beside its result. **Check the status:** those of a failed
 * transaction had no effect. The receipt must have been fetched with `content: true`.
 * @throws `ReceiptRefusedError`
 */
export function verifyTransactionContent(
  genesis: Genesis,
  receipt: Uint8Array,
  transaction: { id: string },
  pin?: Pin,
): Proven<Execution & ContentFacts> {
  requireId("the id of the transaction", transaction?.id);
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  check("claim", claim.kind === "executed" && equal(claim.result.transactionId, fromHex(transaction.id)), OTHER_CLAIM);
  check("claim", claim.content, "it proves only the result: fetch it with content: true, or ask another node");
  return { block, ...executionOf(claim.result), ...contentFacts(claim.content) };
}

function executionOf({ failure, results }: TransactionResult): Execution {
  if (failure) return { status: "failed", failure };
  return { status: "succeeded", results: results.map((result) => fromBinary(OperationResultSchema, result)) };
}
