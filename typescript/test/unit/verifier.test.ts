import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { formatTime } from "#internal/approvals/statement";
import { quoted } from "#internal/quoted";
import { receiptOf, vectors, VECTORS, type Case } from "../support.js";

const root = mkdtempSync(join(tmpdir(), "quorate-verify-"));
after(() => rmSync(root, { recursive: true }));
const cases = vectors<Case>("policies.json");
const APPROVED = "three for and one against";

/** Runs a copy of the one file, in a directory without any package, on the files of a vector. */
function verify(name: string, options: string) {
  const given = cases.find((candidate) => candidate.name === name)!;
  const cwd = mkdtempSync(join(root, "case-"));
  copyFileSync("dist/quorate-verify.mjs", join(cwd, "verify.mjs"));
  copyFileSync(`${VECTORS}/genesis/${given.genesis}.json`, join(cwd, "genesis.json"));
  writeFileSync(join(cwd, "receipt"), receiptOf(given));
  writeFileSync(join(cwd, "policy.json"), given.policy!);
  writeFileSync(join(cwd, "app.tar.gz"), "version 1.4.0");
  const line = `verify.mjs receipt --chain genesis.json ${options}`.replace(
    "POLICY",
    `--policy policy.json --decision ${given.topic}`,
  );
  return { cwd, ...spawnSync(process.execPath, line.trim().split(" "), { cwd, encoding: "utf8" }) };
}

test("the verdict comes first, and then a row for each vote", () => {
  const { status, stdout } = verify(APPROVED, "POLICY --file app.tar.gz");
  assert.equal(status, 0);
  assert.deepEqual(stdout.split("\n").slice(0, 3), [
    'APPROVED: "alice/release" has valid signatures for "approve" from 3 of 4 groups; the policy requires 3',
    'vote       alice/ann     "approve"  2025-01-01T00:00:05Z  counts',
    'vote       alice/dan     "reject"   2025-01-01T00:00:06Z  does not count: it is for another value; comment "Zoë\'s build has another digest"',
  ]);
  assert.match(stdout, /"app.tar.gz" sha256:\w{64} \(matches\)\n.*"NOTES.txt" sha256:\w{64} \(not compared\)/);
});

for (const [name, options, expected] of [
  [
    "forged: the approvers' public keys with invented signatures",
    "--file app.tar.gz",
    /^NOT APPROVED at check signatures.*\n.*FORGED/,
  ],
  ["revoked as stolen after the decision", "--file app.tar.gz", /does not count: its key was revoked as stolen at/],
  [
    "without the trusted block",
    "--file app.tar.gz",
    /^NOT APPROVED: the receipt proves nothing\nREFUSED at check checkpoint/,
  ],
  [APPROVED, "--expect reject --file app.tar.gz", /^NOT APPROVED at check result/],
  [APPROVED, "--max-age 1h --file app.tar.gz", /^NOT APPROVED at check age/],
  [APPROVED, `--subject app.tar.gz=sha256:${"0".repeat(64)}`, /^NOT APPROVED at check subject[^]*\(DIFFERS\)/],
  [APPROVED, `--file app.tar.gz --trusted 1:${"0".repeat(64)}`, /REFUSED at check checkpoint/],
] as const) {
  test(`${name}, with ${options}, has the status 1 and exports nothing`, () => {
    const { status, stdout, cwd } = verify(name, `POLICY --export out ${options}`);
    assert.equal(status, 1);
    assert.match(stdout, expected);
    assert.ok(!existsSync(join(cwd, "out")));
  });
}

for (const [options, expected] of [
  ["--file app.tar.gz", /require --policy/],
  ["--policy policy.json", /must be used together/],
  ["POLICY --decision other", /only once/],
  ["POLICY --file missing", /--file missing: .*no such file/],
  ["POLICY --max-age soon", /expected a duration/],
  ["POLICY --export .", /is not empty/],
  ["--policy genesis.json --decision a/b", /invalid policy/],
  ["--\u001b[2J", /\\u001b/],
] as const) {
  test(`${quoted(options)} is a usage error of one line`, () => {
    const { status, stdout, stderr } = verify(APPROVED, options);
    assert.deepEqual([status, stdout], [2, ""]);
    assert.match(stderr, /^quorate-verify: [ -~]+\n$/);
    assert.match(stderr, expected);
  });
}

test("without a policy, a decision is proven but not called approved", () => {
  const { status, stdout } = verify(APPROVED, "");
  assert.equal(status, 0);
  assert.match(stdout, /^proven: decision "alice\/release".*\nnote: this is no approval/);
});

test("with --json, standard output holds only the JSON, and only votes that count are exported", () => {
  const { stdout, cwd } = verify(APPROVED, "POLICY --file app.tar.gz --json --export out");
  const { approved, votes } = JSON.parse(stdout);
  assert.deepEqual(
    [approved, ...votes.map(({ counts }: { counts: boolean }) => counts)],
    [true, true, false, true, true],
  );
  assert.match(readFileSync(join(cwd, "out/2-bob-ben.txt"), "utf8"), /^quorate-vote-v1\n[^]*voter: bob\/ben\n/);
});

test("untrusted text can neither control a terminal nor end its quotes", () => {
  assert.equal(
    quoted('\u0301é "\u201d\n\u009b\u202e\u00a0\u3164\u{e0041}'),
    String.raw`"\u0301é \"\u201d\n\u009b\u202e\u00a0\u3164\udb40\udc41"`,
  );
});

test("the latest block time can be shown", () => {
  assert.equal(formatTime(2n ** 63n - 1n), "+292278994-08-17T07:12:55.807Z");
});
