#!/usr/bin/env node
// The offline verifier. The build bundles it into dist/quorate-verify.mjs.
import {
  Choice,
  ReceiptRefusedError,
  stringifyJson,
  verifyAnyReceipt,
  verifyExport,
  verifyRequest,
  type ApprovalQuery,
  type ApprovalResult,
  type Cause,
  type JsonObject,
  type JudgedVote,
  type LogEntry,
} from "@quorate/client";
import { idOf, requestOf } from "#internal/approvals/opening";
import { formatTime } from "#internal/approvals/text";
import { messageOf } from "#internal/errors";
import { printable, quoted } from "#internal/quoted";
import { readRange, readSelection } from "#internal/receipt/range";
import { answerOf, checkSubject, differenceFrom } from "./answer.js";
import { contentReport } from "./content.js";
import { exportStatements } from "./export.js";
import { HELP, readOptions, type Options } from "./options.js";
import { checkDemand, entryJson, entryRow, exportText, rangeReport, rangeText } from "./range.js";
import { asOf, blockJson, claimText, details, row, votesJson } from "./report.js";

interface Report {
  status: number;
  lines: string[];
  json: JsonObject;
  /** With --json, standard output holds only the JSON, and these lines go to standard error. */
  exported?: string[];
}

const OTHER_ANSWER = 3;
const UNPINNED =
  "note: no trusted block given: verification assumes that no quorum of past consensus keys was ever compromised; name a known block with --trusted HEIGHT:ID";

function checkReceipt({ genesis, receipt, pin, range: demand, subject, expected }: Options): Report {
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const range = readRange(claim, block.chain);
  if (demand) checkDemand(demand, range, expected === "absent");
  if (subject) checkSubject(subject, claim);
  if (claim.kind === "entries" && claim.entries.some(({ kind }) => kind.startsWith("approvals/"))) {
    // The receipt of a rejected request is as genuine as that of an approved one.
    throw new Error("this is a receipt of approvals: say what must be approved with --policy PIN and --request NAME");
  }
  const selection = range ?? readSelection(claim, block.chain);
  const statement = `${selection ? rangeText(selection) : claimText(claim)}, ${asOf(block)}`;
  const content = selection ? rangeReport(selection) : contentReport(claim);
  const lines = [`proven: ${statement}`, ...content.lines];
  if (claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.value) {
    lines.push("note: this is no approval: the opener chose the rules, and the votes are only the validators' word");
  }
  const answer = answerOf(claim, block, range);
  const difference = differenceFrom(expected, answer);
  return {
    status: difference ? OTHER_ANSWER : 0,
    lines: [...lines, ...(pin ? [] : [UNPINNED]), ...(difference ? [`NO: ${difference}`] : [])],
    json: { ...blockJson(block, !!pin), statement, ...content.json, answer: answer.word },
  };
}

/** Prints each entry once it is proven, so the verdict comes last. */
async function checkExportedLog(options: Options, file: AsyncIterable<Uint8Array>): Promise<Report> {
  const { genesis, pin, range: demand, subject, expected, json } = options;
  // Otherwise the file's author could choose a question that is easier to answer.
  if (subject || expected !== undefined) {
    throw new ReceiptRefusedError("form", "this is an exported log, which cannot answer what the options ask");
  }
  const onEntry = (entry: LogEntry) => console.log(printable(json ? stringifyJson(entryJson(entry)) : entryRow(entry)));
  const part = { log: demand?.log, fromIndex: demand?.from, toIndex: demand?.to };
  const proven = await verifyExport(genesis, file, { ...part, pin, onEntry });
  const { block, log, first, last, isWhole } = proven;
  const extent = isWhole ? "includes all that it had" : "is a part of what it had";
  const statement = `${exportText(proven, demand)}; that ${extent} ${asOf(block)}`;
  return {
    status: 0,
    lines: [`proven: ${statement}`, ...(pin ? [] : [UNPINNED])],
    json: { ...blockJson(block, !!pin), statement, log, first, last },
  };
}

function checkApproval(
  { genesis, receipt, pin }: Options,
  { query, exportDirectory }: Required<Options>["approval"],
): Report {
  const result = verifyRequest(genesis, receipt, query, pin);
  const { approved, status, cause, block } = result;
  const judged = result.cause ? undefined : result;
  const shown = result.cause ? result.shown : result;
  const verdict = headline(query, result);
  return {
    status: approved ? 0 : 1,
    lines: [
      verdict,
      ...(shown ? details(shown, query.subjects ?? []) : []),
      row("receipt", asOf(block)),
      ...(pin ? [] : [UNPINNED]),
    ],
    json: {
      approved,
      verdict,
      status,
      lapse: judged?.lapse,
      missing: judged && [...judged.missing],
      cause,
      validityCheckedAtMillis: query.atMillis,
      votes: shown ? votesJson(shown) : [],
      ...blockJson(block, !!pin),
    },
    exported: shown && exportDirectory !== undefined ? exportStatements(exportDirectory, shown, verdict) : undefined,
  };
}

function headline(query: ApprovalQuery, result: ApprovalResult): string {
  const { request, subjects = [], atMillis } = query;
  if (result.cause) return `NOT APPROVED (${result.cause}): ${result.reason}${remedy(result.cause, query)}`;
  const { name, number } = idOf(result.attempt.opening);
  const attempt = quoted(request) + (number > 1 ? ` (attempt ${number})` : "");
  const audit = atMillis === undefined ? "" : auditRemark(result.votes, BigInt(atMillis));
  const all = requestOf(result.attempt.opening).subjects.length;
  const compared = subjects.length < all ? `; ${subjects.length} of its ${all} subjects were compared` : "";
  return result.approved
    ? `APPROVED: ${attempt} under policy ${name.policy}: ${result.reason}${compared}${audit}`
    : `NOT APPROVED: ${attempt} is ${result.status}: ${result.reason}${audit}`;
}

/** An auditor wants to know whether the approval existed at that time, which the verdict does not say. */
function auditRemark(votes: readonly JudgedVote[], atMillis: bigint): string {
  const late = votes.filter(({ vote, signed }) => vote.choice === Choice.APPROVE && signed.time > atMillis);
  const names = [...new Set(late.map(({ vote }) => vote.signer))].join(", ");
  const remark = names && `; these approved only AFTER that time: ${names}`;
  return ` (its validity was checked at ${formatTime(atMillis)}, not now${remark})`;
}

function remedy(cause: Cause, { subjects = [], maxAgeMillis }: ApprovalQuery): string {
  if (cause === "age" && maxAgeMillis === undefined)
    return "; quorate verify accepts an older one with --max-age, or for an audit with --at";
  if (cause === "older_version")
    return ": have it renewed with quorate request --renew, or pass --accept-older-versions";
  return cause === "other_subjects" && subjects.length === 0
    ? ": name the artifact with --file, --path or --subject"
    : "";
}

async function check(options: Options): Promise<Report> {
  try {
    if (options.exportedLog) return await checkExportedLog(options, options.exportedLog);
    return options.approval ? checkApproval(options, options.approval) : checkReceipt(options);
  } catch (error) {
    if (!(error instanceof ReceiptRefusedError)) throw error;
    const { check, reason } = error;
    const json = { proven: false, check, reason };
    if (!options.approval) return { status: 1, lines: [`REFUSED at check ${check}: ${reason}`], json };
    const verdict = `NOT APPROVED (${check}): the receipt proves nothing: ${reason}`;
    return { status: 1, lines: [verdict], json: { approved: false, verdict, ...json } };
  }
}

async function main(): Promise<number> {
  const options = await readOptions(process.argv.slice(2));
  if (!options) {
    console.log(HELP);
    return 0;
  }
  const { status, lines, json, exported } = await check(options);
  for (const line of options.json ? [stringifyJson(json)] : lines) console.log(printable(line));
  for (const line of exported ?? []) (options.json ? console.error : console.log)(printable(line));
  if (!exported && options.approval?.exportDirectory !== undefined) {
    console.error("quorate-verify: nothing was exported, because the receipt shows no authentic attempt");
  }
  return status;
}

process.exitCode = await main().catch((error) => {
  console.error(printable(`quorate-verify: ${messageOf(error)}`));
  return 2;
});
