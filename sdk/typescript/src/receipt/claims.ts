// receipts.md, Claims.
import { hash, toHex } from "../bytes.js";
import type { Header } from "../consensus.js";
import { check, messageOf, ReceiptRefusedError } from "../errors.js";
import { BallotSchema, DecisionSchema } from "../gen/quorate/quorum_pb.js";
import { PeriodsSchema, type Periods } from "../gen/quorate/records_pb.js";
import type { EntryClaim } from "../gen/quorate/wire_pb.js";
import type { Scheme } from "../keys.js";
import { decodeCanonical, tryDecode } from "../protobuf.js";
import { checkContent } from "./content.js";
import type { Claim } from "./form.js";
import { listRoot, stateRoot } from "./merkle.js";
import { checkLinks, checkOpenings } from "./range.js";

const TABLES = new Map([
  ["decision", "quorum/decisions"],
  ["electors", "quorum/electorates"],
  ["ballot", "quorum/ballots"],
  ["key", "kv/values"],
]);
const TABLE_NAME = /^[a-z][a-z0-9_-]{0,31}\/[a-z][a-z0-9_-]{0,31}$/;
const MAX_LIFETIME_MILLIS = 3_600_000n;

export function tableOf(kind: string): string {
  return TABLES.get(kind) ?? kind;
}

export function checkClaim(claim: Claim, header: Header, schemes: Scheme[]): void {
  if (claim.kind === "executed") {
    const { result, index, siblings } = claim.proof;
    const root = listRoot(result, index, header.transactionCount, siblings);
    check("proof", root === header.resultsRoot, "the result is not in the block");
    if (claim.content) checkContent(claim.content, claim.result.transactionId, header.chain, schemes);
  } else if (claim.kind === "entries") {
    for (const entry of claim.entries) prove(entry, header);
    checkLinks(claim);
    checkOpenings(claim);
  } else {
    proveWithParts(claim.entry, header);
    if (claim.kind === "unexecuted") proveGaps(claim);
  }
}

function proveWithParts(entry: EntryClaim, header: Header): void {
  prove(entry, header);
  const queue = references(entry);
  for (const part of entry.parts) {
    const expected = queue.shift();
    check("parts", expected?.kind === part.kind && expected.name === part.name, "a part is out of place");
    prove(part, header);
    queue.push(...references(part));
  }
  check("parts", queue.length === 0, "a part of the decision is left out");
}

function prove(entry: EntryClaim, header: Header): void {
  const root = stateRoot(hash(stateKey(entry)), entry.value, entry);
  check("proof", root === header.stateRoot, "an entry does not match the block's state");
}

function stateKey({ kind, name }: EntryClaim): string {
  if (kind === "executed" && name === "") return "h";
  check("name", TABLE_NAME.test(tableOf(kind)), "an entry names no table");
  return `M${tableOf(kind)}/${name}`;
}

function references({ kind, name, value }: EntryClaim): { kind: string; name: string }[] {
  const found = [];
  const decision = kind === "decision" && tryDecode(DecisionSchema, value);
  if (decision && !decision.pruned) {
    if (decision.rules?.electorateHash) found.push({ kind: "electors", name: `${decision.number}` });
    if (decision.lastVoter) found.push({ kind: "ballot", name: `${decision.number}/${decision.lastVoter}` });
  }
  const ballot = kind === "ballot" ? tryDecode(BallotSchema, value) : undefined;
  if (ballot?.previousVoter) found.push({ kind: "ballot", name: `${name.split("/")[0]}/${ballot.previousVoter}` });
  return found;
}

function proveGaps({ id, expiryMillis, entry, gaps }: Extract<Claim, { kind: "unexecuted" }>): void {
  check("proof", entry.kind === "executed" && entry.value, "the entry is not the record of executed transactions");
  const { since, first, periods } = readPeriods(entry.value);
  const earliest = expiryMillis > MAX_LIFETIME_MILLIS ? expiryMillis - MAX_LIFETIME_MILLIS : 0n;
  const last = periods.at(-1);
  check("proof", last && last.end > expiryMillis, "the record ends before the expiry");
  check("proof", earliest > since || (since === 0n && first === 0n), "the record begins too late");
  const relevant = periods.filter(({ start, end }) => end >= earliest && start <= expiryMillis);
  check("proof", gaps.length === relevant.length, "each period must have one gap");
  for (const [i, gap] of gaps.entries()) {
    check("proof", stateRoot(id, undefined, gap) === relevant[i]!.root, "a gap does not show that the id is absent");
  }
}

function readPeriods(record: Uint8Array) {
  const { since, first, closed } = decodePeriods(record);
  const isValid = since < 2n ** 63n && closed.every(({ end, root }) => end < 2n ** 63n && root.length === 32);
  check("proof", isValid, "the record is malformed");
  const periods = closed.map(({ end, root }, i) => ({ start: closed[i - 1]?.end ?? since, end, root: toHex(root) }));
  return { since, first, periods };
}

function decodePeriods(record: Uint8Array): Periods {
  try {
    return decodeCanonical(PeriodsSchema, record);
  } catch (error) {
    throw new ReceiptRefusedError("proof", `the record is malformed: ${messageOf(error)}`);
  }
}
