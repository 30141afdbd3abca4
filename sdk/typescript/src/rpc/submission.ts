import { fromBinary } from "@bufbuild/protobuf";
import { OperationResultSchema, type OperationResult } from "../gen/quorate/chain_pb.js";
import { boolean, bytes, list, map, oneOf, openObject, optional, text, uint31, uint63, type Shape } from "../shape.js";

/**
 * What a node says of a transaction. Signing the same operations anew is safe only after `failed` or `expired`.
 * A Byzantine node can report both falsely: unless you trust the node, confirm them with `verifyTransaction`.
 *
 * - `pending`: it may still execute. Submit the same transaction again.
 * - `pruned`: it executed, but this node no longer knows whether it succeeded.
 * - `unknown`: it may have executed. Ask another node.
 *
 * `leftOut` says why the leaders have left the transaction out of their blocks, if the node has seen them do so.
 */
export type Submission =
  | { status: "succeeded"; height: bigint; results: OperationResult[] }
  | { status: "failed"; height: bigint; operation: number; module: string; code: string; message?: string }
  | { status: "pending" | "expired" | "pruned" | "unknown"; leftOut?: string };

const WITHOUT_RESULT = { EXECUTED: "pruned", PENDING: "pending", EXPIRED: "expired", UNKNOWN: "unknown" } as const;

const summary = openObject({
  status: oneOf("EXECUTED", "PENDING", "EXPIRED", "UNKNOWN"),
  receipt: optional(openObject({ ok: boolean })),
  leftOut: optional(text),
});
const result = map(bytes, (encoded) => fromBinary(OperationResultSchema, encoded));
const success = openObject({ height: uint63, receipt: openObject({ results: list(result) }) });
const failure = openObject({
  height: uint63,
  receipt: openObject({ operation: uint31, module: text, code: text, message: optional(text) }),
});

export const submission: Shape<Submission> = (json, path) => {
  const answer = summary(json, path);
  if (answer.status !== "EXECUTED" || !answer.receipt) {
    const { status, leftOut } = answer;
    return { status: WITHOUT_RESULT[status], ...(leftOut !== undefined && { leftOut }) };
  }
  if (answer.receipt.ok) {
    const { height, receipt } = success(json, path);
    return { status: "succeeded", height, ...receipt };
  }
  const { height, receipt } = failure(json, path);
  return { status: "failed", height, ...receipt };
};
