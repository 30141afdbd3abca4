import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import {
  fromHex,
  parseGenesis,
  parsePin,
  ReceiptRefusedError,
  toHex,
  verifyAnyReceipt,
  verifyRequest,
  type ApprovalQuery,
  type Genesis,
  type LogEntry,
} from "@quorate/client";
import { isPrivateLog, readRange, readSelection } from "#internal/receipt/range";

/** The plain text of a private entry, in hex. */
export type Text = { data: string; key: string; headers: string[] } | null;

export function textOf(entry: LogEntry): Text {
  if (entry.sealed) return null;
  const { data, entryKey = new Uint8Array(), headers = [] } = entry;
  return {
    data: toHex(data),
    key: toHex(entryKey),
    headers: headers.map(({ name, value }) => `${name}=${toHex(value)}`),
  };
}

interface Verdict {
  verdict: string;
  check?: string;
  block?: string;
  cause?: string;
  attempt?: number;
  status?: string;
  lapse?: string;
  missing?: readonly string[];
  range?: string;
  selection?: string;
  entries?: string[];
  texts?: Text[];
}

/** A case of receipts.json or approvals.json. */
export interface Case extends Verdict {
  name: string;
  genesis: string;
  receiptHex?: string;
  pin?: string;
  policy?: string;
  request?: string;
  subjects?: { name: string; sha256: string }[];
  nowMillis?: number;
  maxAgeMillis?: number;
  atMillis?: number;
  acceptOlderVersions?: boolean;
}

const optionalBigInt = (given?: number) => (given === undefined ? undefined : BigInt(given));

/** npm runs scripts in the package's directory. */
export const VECTORS = "../../docs/spec/vectors";

export function env(name: string): string {
  return process.env[name] || assert.fail(`set the environment variable ${name}`);
}

export function vectors<T>(file: string): T[] {
  const cases: (T & Abbreviated)[] = JSON.parse(readFileSync(`${VECTORS}/${file}`, "utf8"));
  assert.notEqual(cases.length, 0);
  expandReceipts(cases);
  return cases;
}

type Abbreviated = { receipt?: string; receiptHex?: string };

/** A `receipt` repeats bytes of those before it. */
function expandReceipts(cases: Abbreviated[]): void {
  const bytes: string[] = [];
  for (const given of cases.filter(({ receipt }) => receipt)) {
    const start = bytes.length;
    for (const word of given.receipt!.split(" ")) {
      const [offset, length] = word.split("+").map(Number);
      bytes.push(...(length === undefined ? word.match(/../g)! : bytes.slice(offset, offset! + length)));
    }
    given.receiptHex = bytes.slice(start).join("");
  }
}

export function genesisNamed(name: string): Genesis {
  return parseGenesis(readFileSync(`${VECTORS}/genesis/${name}.json`));
}

export function receiptOf(given: Case) {
  return fromHex(given.receiptHex!);
}

export function queryOf(given: Case): ApprovalQuery {
  return {
    policy: given.policy!,
    request: given.request!,
    subjects: given.subjects!.map(({ name, sha256 }) => ({ name, sha256: fromHex(sha256) })),
    nowMillis: BigInt(given.nowMillis!),
    // Without a maximum age, the specification accepts any.
    maxAgeMillis: optionalBigInt(given.maxAgeMillis) ?? 2n ** 63n - 1n,
    atMillis: optionalBigInt(given.atMillis),
    acceptOlderVersions: given.acceptOlderVersions,
  };
}

export function summary({
  verdict,
  check,
  block,
  cause,
  attempt,
  status,
  lapse,
  missing,
  range,
  selection,
  entries,
  texts,
}: Verdict): string {
  return [
    verdict,
    check,
    block,
    cause,
    attempt,
    status,
    lapse,
    missing?.join(),
    range,
    selection && `selection ${selection}`,
    entries?.join(),
    texts?.map((text) => JSON.stringify(text && [text.data, text.key, text.headers])).join(),
  ]
    .filter(Boolean)
    .join(" ");
}

export function judge(given: Case): Verdict {
  const [genesis, pin] = [genesisNamed(given.genesis), given.pin ? parsePin(given.pin) : undefined];
  try {
    if (given.policy === undefined) {
      const { block, claim } = verifyAnyReceipt(genesis, receiptOf(given), pin);
      const range = readSelection(claim, block.chain);
      return {
        verdict: "proven",
        block: `${block.height}:${block.id}`,
        [readRange(claim, block.chain) ? "range" : "selection"]:
          range && `${range.log} ${range.oldest} ${range.newest}`,
        entries: range?.entries.map(({ index, hash }) => `${index}:${toHex(hash)}`),
        texts: range && isPrivateLog(range.log) ? range.entries.map(textOf) : undefined,
      };
    }
    const result = verifyRequest(genesis, receiptOf(given), queryOf(given), pin);
    const verdict = result.approved ? "approved" : "unapproved";
    if (result.cause) return { verdict, cause: result.cause };
    const { attempt, status, lapse, missing } = result;
    return { verdict, attempt: attempt.opening.id?.number, status, lapse, missing };
  } catch (error) {
    if (error instanceof ReceiptRefusedError) return { verdict: "refused", check: error.check };
    throw error;
  }
}
