// The verdicts of the web page, without a browser. DashboardBrowserTest opens the page itself.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { examineReceipt } from "../../bin/finding.js";
import { check } from "../../page/check.js";
import type { Inputs, Row, Verdict } from "../../page/messages.js";
import { provenVerdict, receiptProof } from "../../page/proven.js";
import { genesisNamed, vectors, VECTORS, type Case } from "../support.js";

type Vector = Case & { exportHex?: string; log?: string; from?: number; to?: number };

const receipts = vectors<Vector>("receipts.json");
const exports = vectors<Vector>("exports.json");
const all = [...receipts, ...exports, ...vectors<Vector>("approvals.json")];
const named = (name: string): Vector => all.find((given) => given.name === name)!;
const bytesOf = (given: Vector): Buffer => Buffer.from(given.exportHex ?? given.receiptHex!, "hex");
const genesisOf = (name: string): Buffer => readFileSync(`${VECTORS}/genesis/${name}.json`);
const saved = (content: Buffer | string): File => new File([content], "saved");

function verdictOn(given: Vector, changes: Partial<Inputs> = {}): Promise<Verdict> {
  const inputs = {
    genesis: new File([genesisOf(given.genesis)], "genesis.json"),
    file: new File([bytesOf(given)], "evidence"),
    chainId: "",
    trusted: given.pin ?? "",
    log: given.log ?? "",
    from: `${given.from ?? ""}`,
    to: `${given.to ?? ""}`,
  };
  return check({ ...inputs, ...changes }, () => {});
}

async function rowsOf({ sheets = [] }: Verdict): Promise<Row[]> {
  return (await Promise.all(sheets.map(async ({ rows }) => JSON.parse(await rows.text())))).flat();
}

const wholeText = ({ title, statement, remarks, limits = [], facts = [] }: Verdict): string =>
  [title, statement, ...remarks, ...limits, ...facts.map((fact) => fact.join(": "))].join("\n");

test("the page proves and refuses what the vectors say, and shows only proven entries", async () => {
  for (const given of [...receipts, ...exports].filter(({ genesis }) => genesis !== "falcon")) {
    const verdict = await verdictOn(given);
    const genuine = bytesOf(given).includes("approvals/") ? "unchecked" : "qualified";
    assert.equal(verdict.kind, given.verdict === "refused" ? "refused" : genuine, given.name);
    const indexes = (await rowsOf(verdict)).map(({ index }) => index);
    assert.deepEqual(indexes, given.entries?.map((entry) => entry.split(":")[0]) ?? [], given.name);
  }
});

for (const [name, expected] of [
  ["a key", /^Proven on a development chain\n.*\n.*anybody may have made[^]*may have changed since[^]*\nValue: /],
  ["an absent key, at another leaf", /^Proven.*, but the entry is absent\nThere is no key/],
  ["a transaction that failed", /^Proven.*, but the transaction failed\n[^]*proves only the result/],
  ["a transaction that never executed", /^Proven.*, but the transaction was not executed\n[^]*Compare the expiry/],
  ["a decision with its electors and ballots", /This is no approval/],
  ["range: all entries dropped", /^Proven.*, but the receipt contains no entry\n[^]*entries that it leaves out/],
  ["private: nothing is disclosed", /encrypted\. To see the text[^]*but not what it says/],
  ["private: a disclosed log", /includes all that it had[^]*This is a disclosure/],
  ["log 3: a part", /is a part of what it had[^]*nothing about the entries before and after/],
  ["log 3: a part in place of the whole", /^Refused\n.*is missing.*\n.*enter the log and its first and last entry/],
  ["signed with falcon-1024-round3", /^Not checked\nThis chain signs with "falcon-1024-round3"/],
  ["rejected", /^Not checked\nThis is a receipt of approvals/],
] as const) {
  test(`the page explains: ${name}`, async () => assert.match(wholeText(await verdictOn(named(name))), expected));
}

test("the page says what its verdict rests on", async () => {
  assert.match(wholeText(await verdictOn(named("a key"))), /rests on the genesis file.*\nNo trusted block given/);
  const chainId = `0x${genesisNamed("basic").chainId.toUpperCase()}`;
  const pinned = wholeText(await verdictOn(named("from a checkpoint"), { chainId }));
  assert.match(pinned, /rests on the chain id that you entered/);
  assert.doesNotMatch(pinned, /No trusted block/);
  assert.match(wholeText(await verdictOn(named("from a checkpoint"), { trusted: "" })), /starts at a trusted block/);
});

test("on a production chain, only a yes is proven without a qualification", () => {
  const question = { genesis: { ...genesisNamed("basic"), development: false } };
  const verdicts = ["a transaction that succeeded", "a transaction that failed"].map((name) => {
    const proof = receiptProof(examineReceipt(question, bytesOf(named(name))));
    const { kind, title } = provenVerdict(proof, question, { file: saved("") } as Inputs);
    return `${kind}: ${title}`;
  });
  assert.deepEqual(verdicts, ["proven: Proven", "qualified: Proven, but the transaction failed"]);
});

const [genesis, receipt] = [genesisOf("basic"), bytesOf(named("a key"))];
const utf16 = (text: string): File => saved(Buffer.from(`\ufeff${text}`, "utf16le"));

test("the page reads a genesis file that Windows has saved", async () => {
  for (const file of [utf16(`${genesis}`), saved(`\ufeff${genesis}`.replaceAll("\n", "\r\n"))]) {
    assert.match((await verdictOn(named("a key"), { genesis: file })).title, /^Proven/);
  }
});

for (const [changes, expected] of [
  [{ genesis: saved(receipt), file: saved(genesis) }, /files are swapped/],
  [{ genesis: saved(bytesOf(named("one receipt"))) }, /is a receipt or an export/],
  [{ genesis: saved("<!DOCTYPE html>") }, /genesis file "saved" is a web page/],
  [{ genesis: saved(genesis.subarray(0, 99)) }, /invalid genesis file: invalid JSON/],
  [{ genesis: saved(genesisOf("production")) }, /does not belong to this genesis file/],
  [{ file: saved(genesis) }, /is a genesis file/],
  [{ file: saved("") }, /is empty/],
  [{ file: saved(gzipSync(receipt)) }, /is an archive/],
  [{ file: utf16(`${receipt}`) }, /was saved as text/],
  [{ file: saved(`${receipt}`) }, /was saved as text/],
  [{ file: saved("quorate log export 1\r\n") }, /was saved as text/],
  [{ file: saved(receipt.toString("base64")) }, /is text/],
  [{ file: saved(JSON.stringify({ result: { receipt: receipt.toString("hex") } })) }, /a node's answer/],
  [{ file: saved('{"header": {}}') }, /receipt of a block/],
  [{ file: saved(receipt.subarray(0, -9)) }, /damaged/],
  [{ chainId: "00".repeat(32) }, /not that of the chain you named/],
  [{ chainId: "2e0aaa98" }, /64 hexadecimal digits/],
  [{ trusted: "17" }, /HEIGHT:ID/],
  [{ from: "1" }, /Name the log/],
  [{ log: "orders" }, /MEMBER\/NAME/],
  [{ log: "a/b", from: "1,5" }, /whole number/],
  [{ log: "a/b", from: "1,000", to: "999" }, /must not come before/],
  [{ log: "a/b" }, /does not prove what you asked for/],
] satisfies [Partial<Inputs>, RegExp][]) {
  test(`the page names the cause: ${expected.source}`, async () => {
    const verdict = await verdictOn(named("a key"), changes);
    assert.match(wholeText(verdict), expected);
    assert.match(verdict.kind, /refused|unchecked/);
  });
}
