#!/usr/bin/env node
// The offline verifier. The build bundles it into dist/quorate-verify.mjs.
import { createReadStream } from "node:fs";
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
import { readRange } from "#internal/receipt/range";
import { contentReport } from "./content.js";
import { exportStatements } from "./export.js";
import { HELP, readOptions, type Options } from "./options.js";
import { checkDemand, entryJson, entryRow, exportText, rangeReport, rangeText } from "./range.js";
import { asOf, blockJson, claimText, details, row, votesJson } from "./report.js";

interface Report {
  passed: boolean;
  lines: string[];
  json: JsonObject;
  /** With --json, standard output holds only the JSON, and these lines go to standard error. */
  exported?: string[];
}

const UNPINNED =
  "note: no trusted block given: verification assumes that no quorum of past consensus keys was ever compromised; name a known block with --trusted HEIGHT:ID";

function checkReceipt({ genesis, receipt, pin, range: demand }: Options): Report {
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const range = readRange(claim, block.chain);
  if (demand) checkDemand(demand, range);
  if (claim.kind === "entries" && claim.entries.some(({ kind }) => kind.startsWith("approvals/"))) {
    // The receipt of a rejected request is as genuine as that of an approved one.
    throw new Error("this is a receipt of approvals: say what must be approved with --policy PIN and --request NAME");
  }
  const statement = `${range ? rangeText(range) : claimText(claim)}, ${asOf(block)}`;
  const content = range ? rangeReport(range) : contentReport(claim);
  const lines = [`proven: ${statement}`, ...content.lines];
  if (claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.value) {
    lines.push("note: this is no approval: the opener chose the rules, and the votes are only the validators' word");
  }
  return {
    passed: true,
    lines: pin ? lines : [...lines, UNPINNED],
    json: { ...blockJson(block, !!pin), statement, ...content.json },
  };
}

/** Prints each entry once it is proven, so the verdict comes last. */
async function checkExportedLog({ genesis, pin, range: demand, json }: Options, file: string): Promise<Report> {
  const onEntry = (entry: LogEntry) => console.log(printable(json ? stringifyJson(entryJson(entry)) : entryRow(entry)));
  const { block, ...whole } = await verifyExport(genesis, createReadStream(file), { log: demand?.log, pin, onEntry });
  const statement = `${exportText(whole, demand)}; that includes all that it had ${asOf(block)}`;
  return {
    passed: true,
    lines: [`proven: ${statement}`, ...(pin ? [] : [UNPINNED])],
    json: { ...blockJson(block, !!pin), statement, ...whole },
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
    passed: approved,
    lines: [
      verdict,
      ...(shown ? details(shown, query.subjects ?? []) : []),
      row("receipt", asOf(block)),
      ...(approved && query.maxAgeMillis === undefined
        ? ["note: the receipt cannot show a withdrawal after its block; limit its age with --max-age"]
        : []),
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

function headline({ request, subjects = [], atMillis }: ApprovalQuery, result: ApprovalResult): string {
  if (result.cause) return `NOT APPROVED (${result.cause}): ${result.reason}${remedy(result.cause, subjects.length)}`;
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

function remedy(cause: Cause, subjects: number): string {
  if (cause === "older_version")
    return ": have it renewed with quorate request --renew, or pass --accept-older-versions";
  return cause === "other_subjects" && subjects === 0 ? ": name the artifact with --file, --path or --subject" : "";
}

async function check(options: Options): Promise<Report> {
  try {
    if (options.exportedLog) return await checkExportedLog(options, options.exportedLog);
    return options.approval ? checkApproval(options, options.approval) : checkReceipt(options);
  } catch (error) {
    if (!(error instanceof ReceiptRefusedError)) throw error;
    const { check, reason } = error;
    const json = { proven: false, check, reason };
    if (!options.approval) return { passed: false, lines: [`REFUSED at check ${check}: ${reason}`], json };
    const verdict = `NOT APPROVED (${check}): the receipt proves nothing: ${reason}`;
    return { passed: false, lines: [verdict], json: { approved: false, verdict, ...json } };
  }
}

async function main(): Promise<number> {
  const options = await readOptions(process.argv.slice(2));
  if (!options) {
    console.log(HELP);
    return 0;
  }
  const { passed, lines, json, exported } = await check(options);
  for (const line of options.json ? [stringifyJson(json)] : lines) console.log(printable(line));
  for (const line of exported ?? []) (options.json ? console.error : console.log)(printable(line));
  if (!exported && options.approval?.exportDirectory !== undefined) {
    console.error("quorate-verify: nothing was exported, because the receipt shows no authentic attempt");
  }
  return passed ? 0 : 1;
}

process.exitCode = await main().catch((error) => {
  console.error(printable(`quorate-verify: ${messageOf(error)}`));
  return 2;
});
