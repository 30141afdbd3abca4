#!/usr/bin/env node
// The offline verifier. The build bundles it into dist/quorate-verify.mjs.
import {
  PolicyUnmetError,
  ReceiptRefusedError,
  requireApproval,
  stringifyJson,
  verifyAnyReceipt,
  type Findings,
  type JsonObject,
} from "@quorate/client";
import { messageOf } from "#internal/errors";
import { printable } from "#internal/quoted";
import { exportVotes } from "./export.js";
import { HELP, readOptions, type Options } from "./options.js";
import { approvedBecause, asOf, blockJson, claimText, details, row, voteJson } from "./report.js";

interface Report {
  passed: boolean;
  lines: string[];
  json: JsonObject;
  /** With --json, standard output holds only the JSON, and these lines go to standard error. */
  exported?: string[];
}

const UNPINNED =
  "note: no trusted block given: verification assumes that no quorum of past consensus keys was ever compromised; name a known block with --trusted HEIGHT:ID";

function checkReceipt({ genesis, receipt, pin }: Options): Report {
  const { block, claim } = verifyAnyReceipt(genesis, receipt, pin);
  const statement = `${claimText(claim)}, ${asOf(block)}`;
  const lines = [`proven: ${statement}`];
  if (claim.kind === "entry" && claim.entry.kind === "decision" && claim.entry.value) {
    lines.push(
      "note: this is no approval: the opener chose the rules, and no voter's signature was checked; use --policy",
    );
  }
  return { passed: true, lines: pin ? lines : [...lines, UNPINNED], json: { ...blockJson(block, !!pin), statement } };
}

function checkApproval(
  { receipt, pin }: Options,
  { policy, expected, exportDirectory }: Required<Options>["approval"],
): Report {
  const { subjects = [], maxAgeMillis } = expected;
  const report = (passed: boolean, verdict: string, findings: Findings, members: JsonObject = {}): Report => ({
    passed,
    lines: [
      verdict,
      ...details(policy, subjects, findings),
      row("receipt", asOf(findings.block)),
      ...(passed && maxAgeMillis === undefined
        ? ["note: the receipt cannot show a withdrawal after its block; limit its age with --max-age"]
        : []),
      ...(pin ? [] : [UNPINNED]),
    ],
    json: { approved: passed, ...members, votes: findings.votes.map(voteJson), ...blockJson(findings.block, !!pin) },
  });
  try {
    const approval = requireApproval(policy, receipt, expected);
    const exported = exportDirectory === undefined ? [] : exportVotes(exportDirectory, policy, approval.votes);
    return { ...report(true, `APPROVED: ${approvedBecause(policy, approval)}`, approval), exported };
  } catch (error) {
    if (!(error instanceof PolicyUnmetError)) throw error;
    const { check, reason, pending, findings } = error;
    const hint = check === "subject" && subjects.length === 0 ? ": name the artifact with --file or --subject" : "";
    return report(false, `NOT APPROVED at check ${check}: ${reason}${hint}`, findings, { check, reason, pending });
  }
}

function check(options: Options): Report {
  try {
    return options.approval ? checkApproval(options, options.approval) : checkReceipt(options);
  } catch (error) {
    if (!(error instanceof ReceiptRefusedError)) throw error;
    const { check, reason } = error;
    const verdict = options.approval ? ["NOT APPROVED: the receipt proves nothing"] : [];
    const json = { ...(options.approval && { approved: false, votes: [] }), proven: false, check, reason };
    return { passed: false, lines: [...verdict, `REFUSED at check ${check}: ${reason}`], json };
  }
}

async function main(): Promise<number> {
  const options = await readOptions(process.argv.slice(2));
  if (!options) {
    console.log(HELP);
    return 0;
  }
  const { passed, lines, json, exported = [] } = check(options);
  for (const line of options.json ? [stringifyJson(json)] : lines) console.log(printable(line));
  for (const line of exported) (options.json ? console.error : console.log)(printable(line));
  if (!passed && options.approval?.exportDirectory !== undefined) {
    console.error("quorate-verify: nothing was exported, because the receipt is not approved");
  }
  return passed ? 0 : 1;
}

process.exitCode = await main().catch((error) => {
  console.error(printable(`quorate-verify: ${messageOf(error)}`));
  return 2;
});
