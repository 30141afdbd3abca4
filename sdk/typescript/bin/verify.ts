#!/usr/bin/env node
// The offline verifier. The build bundles it into dist/quorate-verify.mjs.
import {
  Choice,
  ReceiptRefusedError,
  stringifyJson,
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
import { differenceFrom } from "./answer.js";
import { contentReport } from "./content.js";
import { exportStatements } from "./export.js";
import { examineExport, examineReceipt, NO_TRUSTED_BLOCK } from "./finding.js";
import { HELP, readOptions, type Options } from "./options.js";
import { entryJson, entryRow, rangeReport } from "./range.js";
import { asOf, blockJson, details, row, votesJson } from "./report.js";

interface Report {
  status: number;
  lines: string[];
  json: JsonObject;
  /** With --json, standard output holds only the JSON, and these lines go to standard error. */
  exported?: string[];
}

const OTHER_ANSWER = 3;
const UNPINNED = `note: ${NO_TRUSTED_BLOCK}; name a known block with --trusted HEIGHT:ID`;

function checkReceipt(options: Options): Report {
  const { receipt, pin, expected } = options;
  const { block, claim, selection, statement, notes, answer } = examineReceipt(options, receipt);
  const content = selection ? rangeReport(selection) : contentReport(claim);
  const lines = [`proven: ${statement}`, ...content.lines, ...notes.map((note) => `note: ${note}`)];
  const difference = differenceFrom(expected, answer);
  return {
    status: difference ? OTHER_ANSWER : 0,
    lines: [...lines, ...(pin ? [] : [UNPINNED]), ...(difference ? [`NO: ${difference}`] : [])],
    json: { ...blockJson(block, !!pin), statement, ...content.json, answer: answer.word },
  };
}

/** Prints each entry once it is proven, so the verdict comes last. */
async function checkExportedLog(options: Options, file: AsyncIterable<Uint8Array>): Promise<Report> {
  const { pin, json } = options;
  const onEntry = (entry: LogEntry) => console.log(printable(json ? stringifyJson(entryJson(entry)) : entryRow(entry)));
  const { block, log, first, last, statement } = await examineExport(options, file, onEntry);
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
