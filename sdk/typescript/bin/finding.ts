// What a receipt or an exported log proves, in the words that quorate-verify and its web page share.
import {
  ReceiptRefusedError,
  verifyAnyReceipt,
  verifyExport,
  type Claim,
  type Genesis,
  type LogEntry,
  type LogExport,
  type LogRange,
  type Pin,
  type Proven,
} from "@quorate/client";
import { readRange, readSelection } from "#internal/receipt/range";
import { answerOf, checkSubject, type Answer, type ClaimSubject } from "./answer.js";
import { checkDemand, exportText, rangeText, type RangeDemand } from "./range.js";
import { asOf, claimText } from "./report.js";

/** What the user trusts, and what the file must be about. */
export interface Question {
  genesis: Genesis;
  pin?: Pin;
  range?: RangeDemand;
  subject?: ClaimSubject;
  /** The value of --expect. */
  expected?: string;
}

export interface Finding {
  claim: Claim;
  /** The entries, if the receipt is about a log. */
  selection?: LogRange;
  statement: string;
  /** What a reader might wrongly take as proven. */
  notes: string[];
  answer: Answer;
}

export const NO_TRUSTED_BLOCK =
  "no trusted block given: verification assumes that no quorum of past consensus keys was ever compromised";

/** The receipt of a rejected request is as genuine as that of an approved one, so it gets no verdict without a policy. */
export class UnjudgedApprovalsError extends Error {
  override message = "this is a receipt of approvals: say what must be approved with --policy PIN and --request NAME";
}

export function examineReceipt(question: Question, receipt: Uint8Array): Proven<Finding> {
  const { genesis, pin, range: demand, subject, expected } = question;
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const range = readRange(claim, block.chain);
  if (demand) checkDemand(demand, range, expected === "absent");
  if (subject) checkSubject(subject, claim);
  if (claim.kind === "entries" && claim.entries.some(({ kind }) => kind.startsWith("approvals/"))) {
    throw new UnjudgedApprovalsError();
  }
  const selection = range ?? readSelection(claim, block.chain);
  const statement = `${selection ? rangeText(selection) : claimText(claim)}, ${asOf(block)}`;
  return { block, claim, selection, statement, notes: notesOn(claim), answer: answerOf(claim, block, range) };
}

function notesOn(claim: Claim): string[] {
  if (claim.kind === "executed") {
    return claim.content
      ? ["the receipt proves the sender's key, and not which member that key belongs to"]
      : ["the receipt proves only the result, and not the transaction's sender or calls"];
  }
  return claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.value
    ? ["this is no approval: the opener chose the rules, and the votes are only the validators' word"]
    : [];
}

/** `onEntry` gets each entry once it is proven. Only the result says that none is missing. */
export async function examineExport(
  { genesis, pin, range: demand, subject, expected }: Question,
  file: AsyncIterable<Uint8Array>,
  onEntry: (entry: LogEntry) => void,
): Promise<Proven<LogExport & { statement: string }>> {
  // Otherwise the file's author could choose a question that is easier to answer.
  if (subject || expected !== undefined) {
    throw new ReceiptRefusedError("form", "this is an exported log, which cannot answer what the options ask");
  }
  const part = { log: demand?.log, fromIndex: demand?.from, toIndex: demand?.to };
  const proven = await verifyExport(genesis, file, { ...part, pin, onEntry });
  const extent = proven.isWhole ? "includes all that it had" : "is a part of what it had";
  return { ...proven, statement: `${exportText(proven, demand)}; that ${extent} ${asOf(proven.block)}` };
}
