import { createHash } from "node:crypto";
import { createReadStream, readdirSync, statSync } from "node:fs";
import { basename, isAbsolute, join, normalize, sep } from "node:path";
import { parseArgs } from "node:util";
import { fromHex, parseGenesis, parsePin, type ApprovalQuery, type Subject } from "@quorate/client";
import { checkSubject } from "#internal/approvals/opening";
import { equal, MIB } from "#internal/bytes";
import { messageOf } from "#internal/errors";
import { quoted } from "#internal/quoted";
import { EXPORT_LINE, requireLogName } from "#internal/receipt/range";
import { ANSWERS, type ClaimSubject } from "./answer.js";
import { requireEmpty } from "./export.js";
import type { Question } from "./finding.js";
import type { RangeDemand } from "./range.js";

export const HELP = `Verify a receipt offline against the genesis file, as quorate verify does.

Usage: node quorate-verify.mjs RECEIPT --chain GENESIS [OPTIONS]

Exit status 0 if the file is genuine and its answer is yes, or that of --expect. It is 3
for a genuine receipt with another answer, 1 for a file that is not genuine or is not
about what the options name, and 2 on a usage error.

A receipt of approvals requires --policy, --request and the artifact's --file. The command
then verifies the approvers' own signatures and prints a row for each vote, and the status
is 1 unless the request is approved. For a file of quorate log export, the command prints
each entry once it is proven, and the verdict last. The export of a part of a log needs
--from and --to.

  --chain GENESIS             The chain's genesis file.
  --trusted HEIGHT:ID         A block that is known to be final: proofs must start from it.
  --key KEY                   Require a proof about the key with this full name.
  --table MODULE/TABLE        The table that contains --key. Default: the key-value store.
  --tx ID                     Require a proof about the transaction with this id.
  --expiry TIME               With --tx: the expiry that was signed, in UTC or in
                              milliseconds since 1970. --expect absent requires it.
  --decision TOPIC            Require a proof about the decision with this full topic.
  --expect ANSWER             Accept only this answer about the named subject. An entry is
                              present or absent; a transaction succeeded, failed, refused
                              or absent; a decision decided, decided:VALUE, open, undecided
                              or absent. Default: the first of each.
  --log LOG                   Require a proof about the log with this full name.
  --from INDEX                With --log: require this entry.
  --to INDEX                  With --log: require this entry, and all from --from on.
  --policy PIN                The hash of any version of the policy.
  --request NAME              With --policy: the name of the request.
  --file FILE                 An artifact, named by its base name. May be repeated.
  --path PATH                 An artifact, named by its relative path, or a directory,
                              which stands for all files below it. May be repeated.
  --subject NAME=sha256:HEX   An artifact that is not a file here. May be repeated.
  --max-age TIME              Accept only a receipt that is at most this old, because it
                              cannot show a later withdrawal. Default: 5m.
  --at TIME                   For an audit: check the validity at this time, such as
                              2027-03-01T00:00:00Z. The default of --max-age then counts
                              from it. Withdrawals and thefts always apply.
  --accept-older-versions     Accept an approval under a version before the pin.
  --export DIR                Write the statements, their signatures and an
                              allowed_signers file to this new directory.
  --json                      Print JSON.
  -h, --help                  Print this help.

Example:
  node quorate-verify.mjs approval.receipt --chain genesis.json --policy "$PIN" \\
      --request release-7 --file app.tar.gz`;

/** What the command line asks for, with the contents of the files that it names. */
export interface Options extends Question {
  /** Empty if the file is an exported log. */
  receipt: Uint8Array;
  /** An exported log, which may be too large to hold. */
  exportedLog?: AsyncIterable<Uint8Array>;
  json: boolean;
  approval?: { query: ApprovalQuery; exportDirectory?: string };
}

const UNIT_MILLIS: Record<string, bigint> = { ms: 1n, s: 1000n, m: 60_000n, h: 3_600_000n, d: 86_400_000n };
const REPEATABLE = ["file", "path", "subject"];
const QUESTIONS = ["key", "tx", "decision", "log", "policy"];
const NEED_POLICY = [...REPEATABLE, "max-age", "at", "accept-older-versions", "export"];

function parse(args: string[]) {
  const text = { type: "string" } as const;
  const texts = { type: "string", multiple: true } as const;
  const { values, positionals, tokens } = parseArgs({
    args,
    allowPositionals: true,
    tokens: true,
    options: {
      chain: text,
      trusted: text,
      key: text,
      table: text,
      tx: text,
      expiry: text,
      decision: text,
      expect: text,
      log: text,
      from: text,
      to: text,
      policy: text,
      request: text,
      path: texts,
      file: texts,
      subject: texts,
      at: text,
      "accept-older-versions": { type: "boolean" },
      "max-age": text,
      export: text,
      json: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
  });
  const names = tokens.flatMap((token) => (token.kind === "option" ? token.name : []));
  const repeated = names.find((name, i) => names.indexOf(name) < i && !REPEATABLE.includes(name));
  if (repeated) throw new Error(`--${repeated} may be given only once`);
  return { ...values, positionals, names };
}

/** Returns nothing if the user asks for help. Every error is one of usage. */
export async function readOptions(args: string[]): Promise<Options | undefined> {
  if (args.length === 1 && (args[0] === "-h" || args[0] === "--help")) return undefined;
  const given = parse(args);
  // Help exits with 0, which a script that has passed --help as a name would take for a positive verdict.
  if (given.help) throw new Error("-h and --help take no other arguments");
  const { chain, trusted, policy, request, positionals } = given;
  if (positionals.length !== 1 || chain === undefined)
    throw new Error("give one receipt file and --chain GENESIS: see --help");
  if ((policy === undefined) !== (request === undefined))
    throw new Error("--policy and --request must be used together");
  const needless = policy === undefined && given.names.find((name) => NEED_POLICY.includes(name));
  if (needless) throw new Error(`--${needless} requires --policy`);
  checkQuestion(given);
  const [range, subject, expected] = [await readRangeDemand(given), readClaimSubject(given), given.expect];
  const genesis = await explained(`--chain ${chain}`, async () =>
    parseGenesis(await read(createReadStream(chain), 8 * MIB)),
  );
  const pin = trusted === undefined ? undefined : await explained("--trusted", () => parsePin(trusted));
  const file = positionals[0]!;
  const { isExportedLog, chunks } = await explained(file, () => open(file));
  const exportedLog = policy === undefined && isExportedLog ? chunks : undefined;
  const receipt = exportedLog ? new Uint8Array() : await explained(file, () => read(chunks, 10 * MIB));
  const options = { genesis, receipt, exportedLog, pin, range, subject, expected, json: given.json ?? false };
  if (policy === undefined || request === undefined) return options;

  if (!/^[0-9a-f]{64}$/i.test(policy)) throw new Error("--policy: expected a pin, which has 64 hexadecimal digits");
  if (given.export !== undefined) requireEmpty(given.export);
  const query = {
    policy: policy.toLowerCase(),
    request,
    subjects: await readSubjects(given),
    maxAgeMillis: parseMaxAge(given["max-age"]),
    atMillis: parseTime("--at", given.at),
    acceptOlderVersions: given["accept-older-versions"],
  };
  return { ...options, approval: { query, exportDirectory: given.export } };
}

function checkQuestion({ names, expect, expiry }: ReturnType<typeof parse>): void {
  const questions = QUESTIONS.filter((question) => names.some((name) => name === question));
  if (questions.length > 1) throw new Error(`--${questions.join(" and --")} cannot be used together`);
  if (expect === undefined) return;
  // Anybody can prove that something else is absent, or make another transaction fail.
  const [question] = questions;
  if (!question) throw new Error("--expect requires the subject of the receipt, such as --key KEY or --tx ID");
  const possible = ANSWERS[question];
  if (!possible) throw new Error(`--expect cannot be used with --${question}`);
  if (!possible.includes(expect.replace(/^decided:.*/s, "decided"))) {
    throw new Error(`--expect ${quoted(expect)}: the possible answers are ${possible.join(", ")}`);
  }
  // With another expiry, absence can be proven of a transaction that did execute.
  if (question === "tx" && expect === "absent" && expiry === undefined) {
    throw new Error("--expect absent requires the transaction's signed --expiry");
  }
}

function readClaimSubject({ key, table, tx, expiry, decision }: ReturnType<typeof parse>): ClaimSubject | undefined {
  if (table !== undefined && key === undefined) throw new Error("--table requires --key");
  if (expiry !== undefined && tx === undefined) throw new Error("--expiry requires --tx");
  if (key !== undefined) return { kind: table ?? "key", name: key };
  if (decision !== undefined) return { kind: "decision", name: decision };
  if (tx === undefined) return undefined;
  if (!/^[0-9a-f]{64}$/i.test(tx)) throw new Error("--tx: expected 64 hexadecimal digits");
  const expiryMillis = expiry && /^\d{1,19}$/.test(expiry) ? BigInt(expiry) : parseTime("--expiry", expiry);
  return { transaction: tx.toLowerCase(), expiryMillis };
}

async function readRangeDemand(given: ReturnType<typeof parse>): Promise<RangeDemand | undefined> {
  const { log } = given;
  const [from, to] = [parseIndex("--from", given.from), parseIndex("--to", given.to)];
  if (log === undefined) {
    if (from || to) throw new Error("--from and --to require --log");
    return undefined;
  }
  await explained("--log", () => requireLogName(log));
  if (from && to && to < from) throw new Error(`--to must be at least ${from}`);
  return { log, from, to };
}

function parseIndex(option: string, text?: string): bigint | undefined {
  if (text === undefined) return undefined;
  if (!/^[1-9]\d{0,18}$/.test(text)) throw new Error(`${option}: expected an index of at least 1`);
  return BigInt(text);
}

async function readSubjects(given: { file?: string[]; path?: string[]; subject?: string[] }): Promise<Subject[]> {
  const subjects = [];
  for (const file of given.file ?? []) {
    subjects.push(await explained(`--file ${file}`, () => subjectOfFile(basename(file), file)));
  }
  for (const path of given.path ?? []) {
    for (const file of await explained(`--path ${path}`, () => filesAt(path))) {
      subjects.push(await explained(`--path ${file}`, () => subjectOfFile(file.replaceAll(sep, "/"), file)));
    }
  }
  for (const text of given.subject ?? []) subjects.push(await explained(`--subject ${text}`, () => parseSubject(text)));
  return subjects;
}

function filesAt(path: string): string[] {
  if (isAbsolute(path) || path.split(/[\\/]/).includes("..")) {
    throw new Error("expected a relative path without '..': change the directory first, or use --file");
  }
  const files = filesBelow(normalize(path));
  if (files.length === 0) throw new Error("the directory has no files");
  return files;
}

/** Links are followed, so that no file that a reader of the directory would find is left out. */
function filesBelow(path: string): string[] {
  const found = statSync(path);
  if (found.isDirectory()) return readdirSync(path).flatMap((name) => filesBelow(join(path, name)));
  if (!found.isFile()) throw new Error(`${path} is neither a file nor a link to one: remove it`);
  return [path];
}

async function explained<T>(what: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (cause) {
    throw new Error(`${what}: ${messageOf(cause)}`, { cause });
  }
}

/** A pipe can be read only once, so the chunks begin with those that were looked at. */
async function open(file: string): Promise<{ isExportedLog: boolean; chunks: AsyncIterable<Uint8Array> }> {
  const rest: AsyncIterableIterator<Uint8Array> = createReadStream(file)[Symbol.asyncIterator]();
  let start = Buffer.alloc(0);
  while (start.length < EXPORT_LINE.length) {
    const next = await rest.next();
    if (next.done) break;
    start = Buffer.concat([start, next.value]);
  }
  async function* chunks() {
    yield start;
    yield* rest;
  }
  return { isExportedLog: equal(start.subarray(0, EXPORT_LINE.length), EXPORT_LINE), chunks: chunks() };
}

async function read(file: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Uint8Array> {
  const chunks = [];
  let length = 0;
  for await (const chunk of file) {
    length += chunk.length;
    if (length > maxBytes) throw new Error(`it has more than ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

async function subjectOfFile(name: string, file: string): Promise<Subject> {
  const digest = createHash("sha256");
  for await (const chunk of createReadStream(file)) digest.update(chunk);
  return checked({ name, sha256: digest.digest() });
}

function parseSubject(text: string): Subject {
  const [, name, hex] = /^(.+)[=@]sha256:([0-9a-fA-F]{64})$/.exec(text) ?? [];
  if (!name || !hex) throw new Error("expected NAME=sha256:HEX with 64 hexadecimal digits");
  return checked({ name, sha256: fromHex(hex) });
}

function checked(subject: Subject): Subject {
  checkSubject(subject);
  return subject;
}

function parseMaxAge(text?: string): bigint | undefined {
  if (text === undefined) return undefined;
  const [, number, unit] = /^(\d{1,9})(ms|s|m|h|d)$/.exec(text) ?? [];
  if (!number || !unit) throw new Error("--max-age: expected a duration such as 250ms, 20s, 5m, 1h or 2d");
  return BigInt(number) * UNIT_MILLIS[unit]!;
}

function parseTime(option: string, text?: string): bigint | undefined {
  if (text === undefined) return undefined;
  const date = new Date(text);
  // Date takes February 30 for a day in March.
  if (date.toJSON() !== text.replace(/(:\d\d)Z$/, "$1.000Z")) {
    throw new Error(`${option}: expected a time in UTC, such as 2027-03-01T00:00:00Z`);
  }
  return BigInt(date.getTime());
}
