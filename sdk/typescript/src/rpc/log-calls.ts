// What the executed calls of a transaction say about appends (log.md, Append and Batches).
import { CallSchema, ResultSchema, type Batch, type Placed, type Result } from "../gen/quorate/log_v3_pb.js";
import type { Operation } from "../operations.js";
import { tryDecode, tryDecodeCanonical } from "../protobuf.js";
import { idOfNumber } from "../receipt/range.js";
import type { Checked } from "./new-entry.js";

/** An append, and its result. `index` is the number in that result, whatever the outcome. */
export interface Claimed {
  call: Checked & { ifIndex?: bigint; ifRevision?: bigint };
  outcome: "appended" | "repeated" | "conflict" | "unmet";
  index: bigint;
}

type Outcome = Omit<Claimed, "call">;

/** The entries to which an operation has given an outcome in this log. The calls of version 3 extend the earlier ones. */
export function appendsOf(log: string, { module, call }: Operation, result: Uint8Array | undefined): Claimed[] {
  const kind = module === "log" ? tryDecodeCanonical(CallSchema, call)?.kind : undefined;
  if ((kind?.case !== "append" && kind?.case !== "batch") || kind.value.log !== log) return [];
  const calls = kind.case === "append" ? [kind.value] : entriesOf(kind.value);
  const outcomes = outcomesOf(tryDecode(ResultSchema, result)?.kind, calls.length);
  return outcomes.slice(0, calls.length).map((outcome, i) => ({ call: calls[i]!, ...outcome }));
}

function entriesOf({ numbering, entries, ifIndex, ifRevision }: Batch): Claimed["call"][] {
  let sequence = numbering?.previous ?? 0n;
  return entries.map(({ data, entryKey, headers, id, gap }) => {
    const call = { data, entryKey, headers, ifIndex, ifRevision };
    if (!numbering) return { ...call, id };
    sequence += 1n + gap;
    return { ...call, id: idOfNumber(numbering.producer, sequence), producer: numbering.producer, sequence };
  });
}

function outcomesOf(result: Result["kind"] | undefined, count: number): Outcome[] {
  switch (result?.case) {
    case "appended":
    case "repeated":
    case "conflict":
    case "unmet":
      return [{ outcome: result.case, index: result.value }];
    case "placed":
      return placements(result.value, count);
    default:
      return [];
  }
}

function placements({ count, first, repeated, conflict }: Placed, most: number): Outcome[] {
  const earlier = new Map(repeated.map(({ position, index }) => [position, index]));
  let next = first;
  const outcomes = Array.from({ length: Math.min(count, most) }, (_, position): Outcome => {
    const index = earlier.get(position);
    return index === undefined ? { outcome: "appended", index: next++ } : { outcome: "repeated", index };
  });
  return conflict > 0n ? [...outcomes, { outcome: "conflict", index: conflict }] : outcomes;
}
