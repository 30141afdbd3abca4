// Says what a genuine file proves, and what it does not.
import type { Header, LogExport, Proven } from "@quorate/client";
import { EntrySchema } from "@quorate/client/proto/kv";
import { tryDecode } from "#internal/protobuf";
import { printable, quoted } from "#internal/quoted";
import { isPrivateLog } from "#internal/receipt/range";
import { differenceFrom } from "../bin/answer.js";
import { contentReport } from "../bin/content.js";
import { NO_TRUSTED_BLOCK, type Finding, type Question } from "../bin/finding.js";
import { escaped } from "../bin/range.js";
import type { Inputs, Verdict } from "./messages.js";
import { Sheets } from "./sheets.js";

/** The part of a verdict that depends on the kind of the file. `denial` says why its answer is not yes. */
export type Proof = Required<Pick<Verdict, "statement" | "remarks" | "limits">> &
  Pick<Verdict, "facts" | "lines" | "sheets"> & { block: Header; denial?: string };

const DENIALS: Record<string, string> = {
  failed: "the transaction failed",
  refused: "a call of the transaction was refused",
  open: "the decision is still open",
  undecided: "the decision closed without a result",
};

export function receiptProof(finding: Proven<Finding>): Proof {
  const { block, claim, selection, statement, notes, answer } = finding;
  const denial = differenceFrom(undefined, answer) && (DENIALS[answer.word] ?? absence(finding));
  if (selection) {
    const sheets = new Sheets();
    for (const entry of selection.entries) sheets.add(entry);
    const { remarks, limits } = aboutEntries(selection.log, sheets);
    limits.unshift("A receipt says nothing about entries that it leaves out. An export proves that none is missing.");
    return { block, statement, denial, remarks, limits, sheets: sheets.all() };
  }
  const limits = notes.map(sentence);
  if (claim.kind === "unexecuted") {
    limits.push("Compare the expiry with the signed one. With another expiry, this is true of any transaction.");
  } else if (claim.kind !== "executed") {
    limits.push("This was so at the time of the block, and may have changed since.");
  }
  const lines = contentReport(claim).lines.map(printable);
  return { block, statement, denial, remarks: [], limits, facts: valueOf(finding), lines };
}

function absence({ claim, selection }: Finding): string {
  if (selection) return "the receipt contains no entry";
  if (claim.kind === "unexecuted") return "the transaction was not executed";
  return claim.kind === "entries" ? "an entry is absent" : "the entry is absent";
}

/** The statement has the stored bytes only in hexadecimal. */
function valueOf({ claim, answer }: Finding): Verdict["facts"] {
  if (answer.value !== undefined) return [["Result", quoted(answer.value)]];
  const stored = claim.kind === "entry" && claim.entry.kind === "key" && tryDecode(EntrySchema, claim.entry.value);
  return stored ? [["Value", escaped(stored.value)]] : [];
}

export function exportProof(found: Proven<LogExport & { statement: string }>, sheets: Sheets): Proof {
  const { remarks, limits } = aboutEntries(found.log, sheets);
  limits.unshift(
    found.isWhole
      ? "The log may have grown since that block."
      : "The file says nothing about the entries before and after this part.",
  );
  return { block: found.block, statement: found.statement, remarks, limits, sheets: sheets.all() };
}

function aboutEntries(log: string, { count, sealed }: Sheets): Pick<Proof, "remarks" | "limits"> {
  const remarks: string[] = [];
  const limits: string[] = [];
  if (sealed < count) {
    limits.push("It is proven who appended which data and when, but not that the data is true.");
    if (isPrivateLog(log)) remarks.push("This is a disclosure: whoever has the file can read the entries shown below.");
  }
  if (sealed > 0) {
    const which = count === 1 ? "The entry is" : `${sealed} of the ${count} entries ${sealed === 1 ? "is" : "are"}`;
    remarks.push(`${which} encrypted. To see the text, ask a reader of the log for a disclosure.`);
    limits.push("It is proven that an encrypted entry exists, but not what it says.");
  }
  return { remarks, limits };
}

export function provenVerdict(proof: Proof, { genesis, pin }: Question, inputs: Inputs): Verdict {
  const { block, denial, statement, remarks, limits, facts = [], lines, sheets } = proof;
  const { development } = genesis;
  const forgeable = "The keys of a development chain may be public, so anybody may have made this file.";
  const genesisLimit = inputs.chainId
    ? "Everything rests on the chain id that you entered, which the genesis file matches."
    : "Everything rests on the genesis file. Anybody can make a chain and prove anything on it, so compare the chain id with one from a source that you trust.";
  return {
    kind: denial || development ? "qualified" : "proven",
    title: `Proven${development ? " on a development chain" : ""}${denial ? `, but ${denial}` : ""}`,
    statement: sentence(printable(statement)),
    remarks: development ? [forgeable, ...remarks] : remarks,
    limits: [
      ...limits,
      "A genuine file can be about anything. Check that this is the subject and the time that you asked for.",
      genesisLimit,
      ...(pin ? [] : [sentence(NO_TRUSTED_BLOCK)]),
    ],
    facts: [
      ...facts,
      ["File", printable(inputs.file.name)],
      ["Chain", printable(genesis.name)],
      ["Chain id", genesis.chainId],
      ["Block", `${block.height}:${block.id}`],
      ["Trusted block", pin ? `${pin.height}:${pin.id}` : "none"],
    ],
    lines,
    sheets,
  };
}

/** The verifier's own messages are clauses. */
export function sentence(clause: string): string {
  return clause.charAt(0).toUpperCase() + clause.slice(1) + (clause.endsWith(".") ? "" : ".");
}
