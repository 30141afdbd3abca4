import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import {
  fromHex,
  InvalidPolicyError,
  parseGenesis,
  parsePin,
  parsePolicy,
  PolicyUnmetError,
  ReceiptRefusedError,
  requireApproval,
  verifyAnyReceipt,
  type Findings,
  type Genesis,
} from "@quorate/client";

interface Verdict {
  verdict: string;
  check?: string;
  block?: string;
  pending?: boolean;
  votes?: string[];
}

/** A case of receipts.json or policies.json. */
export interface Case extends Verdict {
  name: string;
  genesis: string;
  receiptHex?: string;
  pin?: string;
  policy?: string;
  topic?: string;
  value?: string;
  subjects?: HexSubject[];
  nowMillis?: number;
  maxAgeMillis?: number;
}

export interface HexSubject {
  name: string;
  sha256: string;
}

export const subjectsOf = (given: HexSubject[]) => given.map(({ name, sha256 }) => ({ name, sha256: fromHex(sha256) }));
export const optionalBigInt = (given?: number) => (given === undefined ? undefined : BigInt(given));

/** npm runs scripts in the package's directory. */
export const VECTORS = "../docs/spec/vectors";

export function env(name: string): string {
  return process.env[name] || assert.fail(`set the environment variable ${name}`);
}

export function vectors<T>(file: string): T[] {
  const cases: T[] = JSON.parse(readFileSync(`${VECTORS}/${file}`, "utf8"));
  assert.notEqual(cases.length, 0);
  return cases;
}

export function genesisNamed(name: string): Genesis {
  return parseGenesis(readFileSync(`${VECTORS}/genesis/${name}.json`));
}

export function receiptOf(given: Case) {
  return fromHex(given.receiptHex!);
}

export function summary({ verdict, check, block, pending, votes }: Verdict): string {
  return [verdict, check, block, pending && "pending", votes?.join()].filter(Boolean).join(" ");
}

function verdictsOf({ votes }: Findings): string[] {
  return votes.map(({ verdict }) => verdict);
}

export function judge(given: Case): Verdict {
  const genesis = genesisNamed(given.genesis);
  try {
    if (given.policy !== undefined) {
      const policy = parsePolicy(genesis, given.policy);
      const approval = requireApproval(policy, receiptOf(given), {
        topic: given.topic!,
        value: given.value!,
        subjects: subjectsOf(given.subjects!),
        nowMillis: BigInt(given.nowMillis!),
        maxAgeMillis: optionalBigInt(given.maxAgeMillis),
      });
      return { verdict: "approved", votes: verdictsOf(approval) };
    }
    const { block } = verifyAnyReceipt(genesis, receiptOf(given), given.pin ? parsePin(given.pin) : undefined);
    return { verdict: "proven", block: `${block.height}:${block.id}` };
  } catch (error) {
    if (error instanceof ReceiptRefusedError) return { verdict: "refused", check: error.check };
    if (error instanceof PolicyUnmetError) {
      return { verdict: "unmet", check: error.check, pending: error.pending, votes: verdictsOf(error.findings) };
    }
    if (error instanceof InvalidPolicyError) return { verdict: "invalid-policy" };
    throw error;
  }
}
