// A module can refuse a call without failing its transaction. See reading.md, One transaction.
import { OperationResultSchema } from "@quorate/client/proto/chain";
import { ResultSchema as governance, Status } from "@quorate/client/proto/governance";
import { AttestOutcome } from "@quorate/client/proto/log";
import { ResultSchema as log, type Placed } from "@quorate/client/proto/log_v3";
import { tryDecode } from "#internal/protobuf";

/** `refused` says that the sender did not get what it asked for. */
type Caveat = { outcome: string; refused: boolean };

const SUCCESS: Caveat = { outcome: "succeeded", refused: false };
const REPETITION: Caveat = { outcome: "repeated", refused: false };

const rejection = (cause: string): Caveat => ({ outcome: `rejected (${cause})`, refused: true });

/** Why "succeeded" would mislead for a transaction with these results, if it would. */
export function caveatOf(results: readonly Uint8Array[]): Caveat | undefined {
  const calls = results.map(meaningOf);
  if (calls.every((call) => call === SUCCESS)) return undefined;
  if (calls.length === 1) return calls[0];
  const parts = [...Map.groupBy(calls, (call) => call.outcome)].map(([outcome, { length }], i) =>
    i === 0 ? `${length} ${length === 1 ? "call" : "calls"} ${outcome}` : `${length} ${outcome}`,
  );
  return { outcome: parts.join(", "), refused: calls.some((call) => call.refused) };
}

function meaningOf(encoded: Uint8Array): Caveat {
  const { module, result } = tryDecode(OperationResultSchema, encoded) ?? {};
  if (module === "governance" && tryDecode(governance, result)?.tally?.status === Status.FAILED) {
    return { outcome: "proposal failed", refused: true };
  }
  // The results of each version extend those of the one before.
  const kind = module === "log" ? tryDecode(log, result)?.kind : undefined;
  switch (kind?.case) {
    case "repeated":
    case "overtaken":
      return REPETITION;
    case "placed":
      return meaningOfBatch(kind.value);
    case "conflict":
    case "unmet":
      return rejection(kind.case);
    case "attested":
      return kind.value === AttestOutcome.DIVERGED ? { outcome: "diverged", refused: true } : SUCCESS;
    default:
      return SUCCESS;
  }
}

/** A batch that has ended at a conflict counts as rejected, even if it has appended earlier entries. */
function meaningOfBatch({ first, repeated, conflict }: Placed): Caveat {
  if (conflict > 0n) return rejection("conflict");
  if (first > 0n) return SUCCESS;
  return repeated.length > 0 ? REPETITION : SUCCESS;
}
