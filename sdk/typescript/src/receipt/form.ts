// receipts.md, Encoding.
import { bytesOf, equal, hash, MIB, toHex, ZERO_HASH } from "../bytes.js";
import { decodeHeader, totalPower, VoteKind, type Header, type Subject, type Validator } from "../consensus.js";
import { messageOf, ReceiptRefusedError, wellFormed } from "../errors.js";
import {
  TransactionBodySchema,
  TransactionResultSchema,
  TransactionSchema,
  type Transaction,
  type TransactionBody,
  type TransactionResult,
} from "../gen/quorate/transaction_pb.js";
import * as wire from "../gen/quorate/wire_pb.js";
import { decodeCanonical, encode } from "../protobuf.js";
import type { StateProof } from "./merkle.js";

export interface Checkpoint {
  header: Header;
  set: Validator[];
}

export interface Step extends Checkpoint {
  subject: Subject;
  setSize: number;
  signerIndexes: number[];
  signatures: Uint8Array[];
}

/** A signed transaction, and its decoded body. */
export interface SignedContent {
  signed: Transaction;
  body: TransactionBody;
}

/** What a receipt states, with the proof. */
export type Claim =
  | { kind: "entry"; entry: wire.EntryClaim }
  | { kind: "entries"; entries: wire.EntryClaim[]; predecessors: Uint8Array[]; runs: wire.Run[] }
  | { kind: "executed"; result: TransactionResult; proof: wire.ExecutionClaim; content?: SignedContent }
  | { kind: "unexecuted"; id: Uint8Array; expiryMillis: bigint; entry: wire.EntryClaim; gaps: StateProof[] };

/** Well-formed, but not verified. */
export interface Receipt {
  checkpoint?: Checkpoint;
  steps: Step[];
  descent: Header[];
  claim: Claim;
  sealIsCorrect: boolean;
}

const MAX_LONG = 2n ** 63n - 1n;
const MAX_GAPS = 16_384;

export function readReceipt(bytes: Uint8Array): Receipt {
  try {
    // Decoded fields are views of the input. The copy keeps the caller from changing what was proven.
    return decodeReceipt(new Uint8Array(bytes));
  } catch (error) {
    throw new ReceiptRefusedError("form", messageOf(error));
  }
}

function within(what: string, value: number | bigint, min: number | bigint, max: number | bigint): void {
  wellFormed(value >= min && value <= max, `${what} must be from ${min} to ${max}, not ${value}`);
}

function checkHashes(hashes: Uint8Array[]): void {
  for (const { length } of hashes) wellFormed(length === 32, "a hash must have 32 bytes");
}

function decodeReceipt(bytes: Uint8Array): Receipt {
  within("the size", bytes.length, 1, 10 * MIB);
  wellFormed(bytes[0] !== "{".charCodeAt(0), "this is JSON: if it is the receipt of a block, use quorate verify");
  const receipt = decodeCanonical(wire.ReceiptSchema, bytes);
  const claim = readClaim(receipt.claim);
  const hasSeveralEntries = claim.kind === "entries" || (claim.kind === "entry" && claim.entry.parts.length > 0);
  if (!hasSeveralEntries) within("the size", bytes.length, 1, 4 * MIB);
  within("the number of steps", receipt.steps.length, 1, 1024);
  within("the length of the descent", receipt.descent.length, 0, 1024);
  checkHashes([receipt.seal]);
  const unsealed = encode(wire.ReceiptSchema, { ...receipt, seal: new Uint8Array() });
  return {
    checkpoint: receipt.checkpoint && readCheckpoint(receipt.checkpoint),
    steps: receipt.steps.map(readStep),
    descent: receipt.descent.map(decodeHeader),
    claim,
    sealIsCorrect: equal(receipt.seal, hash("quorate.receipt.v1", unsealed)),
  };
}

function readCheckpoint(block: wire.Checkpoint | wire.Step): Checkpoint {
  const set = block.set?.validators ?? [];
  within("the number of validators", set.length, 1, 1000);
  for (const { key, power, leaderWeight } of set) {
    within("the length of a key", key.length, 1, 4096);
    within("a power", power, 1, MAX_LONG);
    within("a leader weight", leaderWeight, 1, 3n * 2n ** 60n);
  }
  within("the total power", totalPower(set), 1, 2n ** 61n);
  wellFormed(new Set(set.map(({ key }) => toHex(key))).size === set.length, "two validators have the same key");
  return { header: decodeHeader(block.header), set };
}

function readStep(step: wire.Step): Step {
  wellFormed(step.certificate?.subject && step.certificate.signers, "a certificate is incomplete");
  const { subject, signers, signatures } = step.certificate;
  const { setSize, bitmap } = signers;
  within("the size of a set", setSize, 0, 1000);
  wellFormed(bitmap.length === Math.ceil(setSize / 8), "a bitmap does not fit the size of its set");
  const signerIndexes = [...Array(bitmap.length * 8).keys()].filter((i) => bitmap[i >> 3]! & (1 << (i % 8)));
  for (const index of signerIndexes) within("the index of a signer", index, 0, setSize - 1);
  wellFormed(signatures.length === signerIndexes.length, "each signer must have one signature");
  for (const { length } of signatures) within("the length of a signature", length, 1, 4096);
  return { ...readCheckpoint(step), subject: readSubject(subject), setSize, signerIndexes, signatures };
}

function readSubject({ kind, round, parentView, block }: wire.Subject): Subject {
  wellFormed(round, "a subject has no round");
  within("the kind of a vote", kind, VoteKind.NOTARIZE, VoteKind.FINALIZE);
  within("an epoch", round.epoch, 0, MAX_LONG);
  within("a view", round.view, parentView + 1n, MAX_LONG);
  if (kind === VoteKind.NULLIFY) wellFormed(parentView === 0n && block.length === 0, "a nullify names a block");
  else wellFormed(block.length === 32 && !equal(block, ZERO_HASH), "a vote names no block");
  return { kind, epoch: round.epoch, view: round.view, parentView, block };
}

function readClaim(claim: wire.Receipt["claim"]): Claim {
  wellFormed(claim.case, "it has no claim");
  switch (claim.case) {
    case "entry":
      checkEntry(claim.value);
      return { kind: "entry", entry: claim.value };
    case "entries":
      within("the number of entries", claim.value.entries.length, 1, 8192);
      for (const entry of claim.value.entries) {
        wellFormed(entry.parts.length === 0, "one of several entries has parts");
        checkEntry(entry);
      }
      within("the number of predecessors", claim.value.predecessors.length, 0, 8192);
      for (const { length } of claim.value.predecessors) within("the size of a predecessor", length, 0, MIB);
      checkRuns(claim.value.runs);
      return {
        kind: "entries",
        entries: claim.value.entries,
        predecessors: claim.value.predecessors,
        runs: claim.value.runs,
      };
    case "execution":
      within("the index", claim.value.index, 0, 2 ** 31 - 1);
      within("the number of siblings", claim.value.siblings.length, 0, 31);
      checkHashes(claim.value.siblings);
      return {
        kind: "executed",
        result: readResult(claim.value.result),
        proof: claim.value,
        content: readContent(claim.value.content),
      };
    case "unexecuted": {
      const { id, expiry, entry, gaps } = claim.value;
      wellFormed(entry, "the claim has no entry");
      checkEntry(entry);
      checkHashes([id]);
      within("the expiry", expiry, 0, MAX_LONG);
      within("the number of gaps", gaps.length, 0, MAX_GAPS);
      gaps.forEach(checkProof);
      return { kind: "unexecuted", id, expiryMillis: expiry, entry, gaps };
    }
  }
}

function checkRuns(runs: wire.Run[]): void {
  within("the number of values in all runs", runs.flatMap(({ values }) => values).length, 0, 8192);
  for (const { values, siblings, openings } of runs) {
    wellFormed(values.length > 0, "a run has no value");
    for (const { length } of values) within("the size of a value", length, 0, MIB);
    within("the number of siblings", siblings.length, 0, 63);
    checkHashes(siblings);
    wellFormed([0, values.length].includes(openings.length), "a run must have no openings, or one for each value");
    for (const { length } of openings) wellFormed(length === 0 || length === 32, "an opening must have 32 bytes");
  }
}

function readResult(bytes: Uint8Array): TransactionResult {
  within("the size of the result", bytes.length, 0, MIB);
  const result = decodeCanonical(TransactionResultSchema, bytes);
  checkHashes([result.transactionId]);
  within("the number of results", result.results.length, 0, result.failure ? 0 : 256);
  if (result.failure) within("the failed operation", result.failure.operation, 0, 255);
  return result;
}

function readContent(bytes: Uint8Array): SignedContent | undefined {
  if (bytes.length === 0) return undefined;
  within("the size of the transaction", bytes.length, 1, 65_536);
  const signed = decodeCanonical(TransactionSchema, bytes);
  const body = decodeCanonical(TransactionBodySchema, signed.body);
  checkHashes([body.chainId]);
  const hasLongKey = body.sender.length !== 32;
  if (hasLongKey) within("the length of a key that is not Ed25519's", body.sender.length, 35, 4096);
  within("the length of the sender's signature", signed.signature.length, 64, hasLongKey ? 4096 : 64);
  wellFormed(body.salt.length === 16, "the salt must have 16 bytes");
  within("the expiry", body.expiry, 0, MAX_LONG);
  within("the number of operations", body.operations.length, 0, 256);
  return { signed, body };
}

function checkEntry(entry: wire.EntryClaim): void {
  within("the length of a kind", bytesOf(entry.kind).length, 0, 65);
  within("the length of a name", bytesOf(entry.name).length, 0, 512);
  within("the size of a value", entry.value?.length ?? 0, 0, MIB);
  within("the number of parts", entry.parts.length, 0, 1024);
  checkProof(entry);
  for (const part of entry.parts) {
    wellFormed(part.value && part.parts.length === 0, "a part must have a value and no parts");
    checkEntry(part);
  }
}

function checkProof({ siblings, other }: StateProof): void {
  within("the number of siblings", siblings.length, 0, 256);
  checkHashes(siblings);
  if (other) checkHashes([other.keyHash, other.valueHash]);
}
