// The result of log.appendBatch.
import {
  boolean,
  list,
  map,
  oneOf,
  openObject,
  optional,
  text,
  uint31,
  uint63,
  withDefault,
  type Shape,
} from "../shape.js";
import { TransportError } from "./errors.js";

/** What has become of an entry, and in which transaction. In a conflict, `index` is that of the other entry. */
export interface Placed {
  outcome: "appended" | "repeated" | "conflict";
  index: bigint;
  height: bigint;
  txId: string;
  created?: boolean;
}

/** The outcomes of the first entries, divided among their transactions. Each has at least one. */
export type BatchAnswer = { member: string; transactions: Placed[][] };

const answer = openObject({
  member: text,
  entries: list(
    openObject({
      outcome: oneOf("appended", "repeated", "conflict"),
      index: optional(uint63),
      conflictIndex: optional(uint63),
    }),
  ),
  height: uint63,
  txId: text,
  earlier: withDefault(list(openObject({ count: uint31, height: uint63, txId: text })), []),
  created: optional(boolean),
});

const mismatch = () =>
  new TransportError("malformed", "the node's outcomes do not match the entries: use another node");

export function answerTo(sent: number): Shape<BatchAnswer> {
  return map(answer, ({ entries, earlier, member, created, ...last }) => {
    if (entries.length > sent) throw mismatch();
    const transactions = [...earlier, { ...last, count: entries.length }].map(({ count, height, txId }) =>
      entries.splice(0, count).map(({ outcome, index: own, conflictIndex }): Placed => {
        const index = outcome === "conflict" ? conflictIndex : own;
        if (!index) throw mismatch();
        return { outcome, index, height, txId };
      }),
    );
    if (transactions.some(({ length }) => length === 0)) throw mismatch();
    if (created) transactions[0]![0]!.created = true;
    return { member, transactions };
  });
}
