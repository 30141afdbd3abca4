import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import {
  fromHex,
  parseGenesis,
  parsePin,
  parsePolicy,
  type Expectation,
  type Genesis,
  type Pin,
  type Policy,
  type Subject,
} from "@quorate/client";
import { checkSubject } from "#internal/approvals/statement";
import { MIB } from "#internal/bytes";
import { messageOf } from "#internal/errors";
import { requireEmpty } from "./export.js";

export const HELP = `Verify a receipt offline against the genesis file, as quorate verify does.

Usage: node quorate-verify.mjs RECEIPT --chain GENESIS [OPTIONS]

Exit status 0 if it is proven, 1 if not, 2 on a usage error. To check an approval,
use --policy, --decision and the artifact's --file. The command then verifies the
approvers' own signatures and prints a row for each vote, and the status is 0 only
if the policy is met.

  --chain GENESIS             The chain's genesis file.
  --trusted HEIGHT:ID         A block that is known to be final: proofs must start from it.
  --policy FILE               The approvers, their public keys, and how many must sign.
  --decision TOPIC            With --policy: the decision's full topic.
  --file FILE                 An artifact. May be repeated.
  --subject NAME=sha256:HEX   An artifact that is not a file here. May be repeated.
  --expect VALUE              The expected result. Default: approve.
  --max-age TIME              Accept only a receipt that is at most this old, such as 10m.
  --export DIR                Write the statements and signatures that count, and an
                              allowed_signers file, to this new directory.
  --json                      Print JSON.
  -h, --help                  Print this help.

Example:
  node quorate-verify.mjs decision.receipt --chain genesis.json --policy policy.json \\
      --decision acme/release-7 --file app.tar.gz`;

/** What the command line asks for, with the contents of the files that it names. */
export interface Options {
  genesis: Genesis;
  receipt: Uint8Array;
  pin?: Pin;
  json: boolean;
  approval?: { policy: Policy; expected: Expectation; exportDirectory?: string };
}

const UNIT_MILLIS: Record<string, bigint> = { ms: 1n, s: 1000n, m: 60_000n, h: 3_600_000n };
const REPEATABLE = ["file", "subject"];
const NEED_POLICY = ["file", "subject", "expect", "max-age", "export"];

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
      policy: text,
      decision: text,
      file: texts,
      subject: texts,
      expect: text,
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
  const given = parse(args);
  if (given.help) return undefined;
  const { chain, trusted, policy: policyFile, decision: topic, positionals } = given;
  if (positionals.length !== 1 || chain === undefined)
    throw new Error("give one receipt file and --chain GENESIS: see --help");
  if ((policyFile === undefined) !== (topic === undefined))
    throw new Error("--policy and --decision must be used together");
  if (policyFile === undefined && given.names.some((name) => NEED_POLICY.includes(name))) {
    throw new Error("--file, --subject, --expect, --max-age and --export require --policy");
  }
  const genesis = await explained(`--chain ${chain}`, async () => parseGenesis(await read(chain, 8 * MIB)));
  const pin = trusted === undefined ? undefined : await explained("--trusted", () => parsePin(trusted));
  const receipt = await explained(positionals[0]!, () => read(positionals[0]!, 10 * MIB));
  const options = { genesis, receipt, pin, json: given.json ?? false };
  if (policyFile === undefined || topic === undefined) return options;

  const policy = await explained(`--policy ${policyFile}`, async () =>
    parsePolicy(genesis, await read(policyFile, MIB)),
  );
  if (pin && policy.trusted && (pin.height !== policy.trusted.height || pin.id !== policy.trusted.id)) {
    throw new Error("--trusted differs from the policy's trusted block: give only one of them");
  }
  if (given.export !== undefined) requireEmpty(given.export);
  const subjects = [];
  for (const file of given.file ?? []) subjects.push(await explained(`--file ${file}`, () => subjectOfFile(file)));
  for (const text of given.subject ?? []) subjects.push(await explained(`--subject ${text}`, () => parseSubject(text)));
  const expected = { topic, value: given.expect, subjects, maxAgeMillis: parseMaxAge(given["max-age"]) };
  const start = pin ?? policy.trusted;
  return {
    ...options,
    pin: start,
    approval: { policy: { ...policy, trusted: start }, expected, exportDirectory: given.export },
  };
}

async function explained<T>(what: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (cause) {
    throw new Error(`${what}: ${messageOf(cause)}`, { cause });
  }
}

async function read(file: string, maxBytes: number): Promise<Uint8Array> {
  const chunks = [];
  let length = 0;
  for await (const chunk of createReadStream(file)) {
    length += chunk.length;
    if (length > maxBytes) throw new Error(`it has more than ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

async function subjectOfFile(file: string): Promise<Subject> {
  const digest = createHash("sha256");
  for await (const chunk of createReadStream(file)) digest.update(chunk);
  return checked({ name: basename(file), sha256: digest.digest() });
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
  const [, number, unit] = /^(\d{1,9})(ms|s|m|h)$/.exec(text) ?? [];
  if (!number || !unit) throw new Error("--max-age: expected a duration such as 250ms, 20s, 5m or 1h");
  return BigInt(number) * UNIT_MILLIS[unit]!;
}
