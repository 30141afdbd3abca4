import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { normalizeComment, normalizeDescription } from "@quorate/client";
import { readOpening } from "#internal/approvals/opening";
import { formatTime } from "#internal/approvals/text";
import { quoted } from "#internal/quoted";
import { receiptOf, vectors, VECTORS, type Case } from "../support.js";

const root = mkdtempSync(join(tmpdir(), "quorate-verify-"));
after(() => rmSync(root, { recursive: true }));
const cases = [...vectors<Case>("approvals.json"), ...vectors<Case>("receipts.json")];
const APPROVED = "two for and one against";

/** Runs a copy of the one file, in a directory without any package, on the files of a vector. */
function verify(name: string, options: string) {
  const given = cases.find((candidate) => candidate.name === name)!;
  const cwd = mkdtempSync(join(root, "case-"));
  copyFileSync("dist/quorate-verify.mjs", join(cwd, "verify.mjs"));
  copyFileSync(`${VECTORS}/genesis/${given.genesis}.json`, join(cwd, "genesis.json"));
  writeFileSync(join(cwd, "receipt"), receiptOf(given));
  for (const directory of ["docs", "empty", "links"]) mkdirSync(join(cwd, directory));
  writeFileSync(join(cwd, "docs/NOTES.txt"), "notes");
  symlinkSync("../app.tar.gz", join(cwd, "links/app"));
  writeFileSync(join(cwd, "app.tar.gz"), "version 1.4.0");
  const line = `verify.mjs receipt --chain genesis.json ${options}`.replace(
    "POLICY",
    `--policy ${given.policy} --request ${given.request}${options.includes("--max-age") ? "" : " --max-age 36500d"}`,
  );
  return { cwd, ...spawnSync(process.execPath, line.trim().split(" "), { cwd, encoding: "utf8" }) };
}

test("the verdict comes first, and then a row for each vote", () => {
  const { status, stdout } = verify(APPROVED, "POLICY --file app.tar.gz");
  assert.equal(status, 0);
  assert.deepEqual(stdout.split("\n").slice(0, 3), [
    'APPROVED: "release-7" under policy alice/releases: 2 of 3 groups have approved, and version 1 of the policy needs 2: ann, ben; 1 of its 2 subjects were compared',
    "vote       ann                  approve  2025-01-01T00:00:03Z",
    'vote       cat                  reject   2025-01-01T00:00:04Z; comment "Zoë\'s build has another digest"',
  ]);
  assert.match(stdout, /"app.tar.gz" sha256:\w{64} \(matches\)\n.*"docs\/NOTES.txt" sha256:\w{64} \(not compared\)/);
});

for (const [name, options] of [
  [APPROVED, "--path docs"],
  [APPROVED, "--path ./docs//NOTES.txt --path app.tar.gz"],
  ["when the validity ends", "--file app.tar.gz --at 2025-01-01T00:30:00Z"],
  ["approved under a version before the pin", "--file app.tar.gz --accept-older-versions"],
] as const) {
  test(`${name}, with ${options}, is approved`, () => {
    const { status, stdout } = verify(name, `POLICY ${options}`);
    assert.match(stdout, /^APPROVED: /);
    assert.equal(status, 0);
  });
}

for (const [name, options, expected, isAuthentic] of [
  ["forged: a vote with an invented signature", "", /^NOT APPROVED \(invalid\): .*a signature is not valid/, false],
  ["never requested", "", /^NOT APPROVED \(not_requested\)/, false],
  ["rejected", "", /^NOT APPROVED: "release-7" is REJECTED: it was rejected by ben, cat/, true],
  ["when the validity ends", "", /^NOT APPROVED: "release-7" is EXPIRED/, true],
  ["a key was reported as stolen after its vote", "", /^NOT APPROVED: [^]*ben +approve .* reported as STOLEN/, true],
  ["approved under a version before the pin", "", /^NOT APPROVED \(older_version\)/, true],
  [APPROVED, "--path links", /^NOT APPROVED \(other_subjects\): "links\/app" is not a subject/, true],
  [APPROVED, "--max-age 2d", /^NOT APPROVED \(age\)/, true],
  [APPROVED, "--file docs/NOTES.txt", /^NOT APPROVED \(other_subjects\).*has the digest of "docs\/NOTES.txt"\n/, true],
  [APPROVED, `--subject docs/NOTES.txt=sha256:${"0".repeat(64)}`, /^NOT APPROVED \(other_subjects[^]*DIFFERS/, true],
  [APPROVED, `--trusted 1:${"0".repeat(64)}`, /^NOT APPROVED \(checkpoint\)/, false],
] as const) {
  test(`${name}, with "${options}", has the status 1 and exports ${isAuthentic ? "its statements" : "nothing"}`, () => {
    const { status, stdout, cwd } = verify(name, `POLICY --file app.tar.gz --export out ${options}`);
    assert.equal(status, 1);
    assert.match(stdout, expected);
    assert.equal(existsSync(join(cwd, "out")), isAuthentic);
  });
}

for (const [options, expected] of [
  ["", /a receipt of approvals/],
  ["--json", /a receipt of approvals/],
  ["POLICY --help", /take no other arguments/],
  ["POLICY -h", /take no other arguments/],
  ["POLICY -hh", /only once/],
  ["POLICY -hotfix", /Unknown option/],
  ["--file app.tar.gz", /--file requires --policy/],
  ["--request release-7", /must be used together/],
  ["POLICY --request other", /only once/],
  ["POLICY --file missing", /--file missing: .*no such file/],
  ["POLICY --path /", /expected a relative path/],
  ["POLICY --path empty", /has no files/],
  ["POLICY --path docs/..", /expected a relative path/],
  ["POLICY --max-age soon", /expected a duration/],
  ["POLICY --at 2027-02-30T00:00:00Z", /expected a time/],
  ["POLICY --export .", /is not empty/],
  ["--policy alice/releases --request release-7", /expected a pin/],
  ["--from 1", /require --log/],
  ["--log events", /--log: write the log as/],
  ["--log @shared --from 0", /--from: expected an index/],
  ["--log @shared --from 3 --to 2", /--to must be at least 3/],
  ["POLICY --log @shared", /cannot be used together/],
  ["--\u001b[2J", /\\u001b/],
] as const) {
  test(`${quoted(options)} is a usage error of one line`, () => {
    const { status, stdout, stderr } = verify(APPROVED, options);
    assert.deepEqual([status, stdout], [2, ""]);
    assert.match(stderr, /^quorate-verify: [ -~]+\n$/);
    assert.match(stderr, expected);
  });
}

test("a transaction's sender and calls are shown, or said to be missing", () => {
  const { ok, sender, calls } = JSON.parse(verify("content: a transaction that succeeded", "--json").stdout);
  assert.deepEqual(
    [ok, sender.length, calls[0]],
    [true, 64, { module: "kv", call: { put: { key: "alice/price", value: "3432" } } }],
  );
  assert.match(
    verify("content: a transaction that failed", "").stdout,
    /call 2 +"kv" .*\nfailure +no call took effect/,
  );
  assert.match(verify("a transaction that succeeded", "").stdout, /proves only the result/);
});

test("a sender can neither control the terminal nor add a line", () => {
  const { stdout } = verify("forged: content with control characters, and undecodable calls and results", "");
  assert.match(stdout, /^proven: [ -~]+\nsender +\w+\n(call [ -~]+\n){3}note: /);
});

test("--help alone prints the help", () => {
  const { status, stdout } = spawnSync(process.execPath, ["dist/quorate-verify.mjs", "--help"], { encoding: "utf8" });
  assert.equal(status, 0);
  assert.match(stdout, /Usage: /);
});

test("with --json, standard output holds only the JSON", () => {
  const { stdout } = verify("one of two approvals", "POLICY --file app.tar.gz --json --export out");
  const { approved, status, lapse, missing, cause } = JSON.parse(stdout);
  assert.deepEqual([approved, status, lapse, missing, cause], [false, "LAPSED", "DEADLINE_PASSED", [], undefined]);
});

test("ssh-keygen accepts every exported statement, and no changed one", () => {
  const { stdout, cwd } = verify(APPROVED, "POLICY --file app.tar.gz --export out");
  const out = join(cwd, "out");
  const statuses = () =>
    stdout.match(/ssh-keygen -Y.*/g)!.map((line) => spawnSync(line, { cwd: out, shell: true }).status === 0);
  assert.deepEqual(statuses(), [true, true, true, true]);
  for (const file of readdirSync(out).filter((name) => name.endsWith(".txt"))) {
    writeFileSync(join(out, file), readFileSync(join(out, file), "utf8").replace("release-7", "release-8"));
  }
  assert.deepEqual(statuses(), [false, false, false, false]);
});

test("texts from any system are normalized", () => {
  assert.equal(normalizeDescription("a\r\nb\rc\n\n\td\r\n\n"), "a\nb\nc\n\n    d");
  assert.equal(normalizeComment("a\r\nb\n"), "a b");
});

test("a description that is too long is referred to the link", () => {
  const id = { name: { policy: "acme/releases", name: "v1" }, number: 1 };
  const opening = { id, version: new Uint8Array(32), signer: "ci", deadline: 1000n, description: "x".repeat(2659) };
  assert.throws(() => readOpening(opening), /not 2659: .* the link/);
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

test("a range has one line for each entry, whatever its data, and its exact bytes in JSON", () => {
  const name = "range: all entries, with text, binary and empty data";
  const lines = verify(name, "").stdout.split("\n");
  assert.match(lines[0]!, /^proven: entries 1 to 5 of log "@shared", whose newest entry is 5, as of block 4 /);
  assert.deepEqual(
    lines.slice(1, 6).map((line) => line.replace(/ +2025\S+ +(\w+) +/, " $1 ").trim()),
    [
      "1 alice one",
      "2 bob two",
      "3 alice 0x00ff0a",
      "4 alice",
      String.raw`5 bob "\ufeff\nproven: \u001b[2J\u009b\u202e"`,
    ],
  );
  const { log, oldest, newest, entries } = JSON.parse(verify(name, "--json").stdout);
  assert.deepEqual([log, oldest, newest, entries[2].data, entries[2].dataHex], ["@shared", 1, 5, undefined, "00ff0a"]);
  assert.equal(entries[4].data, "\ufeff\nproven: \u001b[2J\u009b\u202e");
});

for (const [name, options, status, expected] of [
  ["range: the first entry dropped", "--log @shared --from 2 --to 3", 0, /^proven: entries 2 to 3/],
  ["range: the first entry dropped", "--log @shared --from 1", 1, /^REFUSED at check claim: .* lacks entry 1:/],
  ["range: one entry", "--log @shared --from 1 --to 2", 1, /^REFUSED at check claim: .* lacks entry 2:/],
  ["range: all entries dropped", "--log @shared --to 1", 1, /^REFUSED at check claim: .* lacks entry 1:/],
  ["log 3: the entries with the key a", "", 0, /^proven: \d+ of the entries 3 to /],
  ["log 3: the entries with the key a", "--log alice/orders --from 3", 1, /^REFUSED at check claim/],
  ["log 3: content: a producer is opened, and appends", "", 0, /"log" {"batch":{"log"/],
  ["range: one entry", "--log @other", 1, /^REFUSED at check claim: .* not of @other/],
  ["a transaction that succeeded", "--log @shared", 1, /^REFUSED at check claim: .* not about a log/],
] as const) {
  test(`${name}, with ${options}, has the status ${status}`, () => {
    const ran = verify(name, options);
    assert.match(ran.stdout, expected);
    assert.equal(ran.status, status);
  });
}

test("the calls of the log are decoded", () => {
  assert.match(
    verify("content: an append and a trim", "").stdout,
    /"log" {"append":{"log":"alice\/events","data":"64"}}/,
  );
});

test("an exported log is printed entry by entry, and its verdict comes last", () => {
  const exports = vectors<{ name: string; exportHex: string }>("exports.json");
  const verifyExport = (name: string, ...options: string[]) => {
    const file = join(root, "export");
    writeFileSync(file, exports.find((given) => given.name === name)!.exportHex, "hex");
    const words = ["dist/quorate-verify.mjs", file, "--chain", `${VECTORS}/genesis/log-v2.json`, ...options];
    const { status, stdout } = spawnSync(process.execPath, words, { encoding: "utf8" });
    return `${status} ${stdout}`;
  };
  assert.match(verifyExport("two receipts"), /^0 .*one\n.*two\n.*three\nproven: entries 1 to 3 of log "alice\/orders"/);
  const piped = `cat "$1" | "$0" dist/quorate-verify.mjs /dev/stdin --chain ${VECTORS}/genesis/log-v2.json`;
  assert.equal(spawnSync("sh", ["-c", piped, process.execPath, join(root, "export")]).status, 0);
  assert.match(verifyExport("the end is missing"), /^1 .*\nREFUSED at check export: the file ends before entry 3/s);
  assert.match(verifyExport("two receipts", "--log", "alice/orders", "--to", "4"), /^1 .*lacks entry 4/s);
});

test("a disclosed entry shows its plain text, and any other is marked as encrypted", () => {
  const name = "private: an unreadable entry after a good one";
  assert.match(verify(name, "").stdout, / three\n +4 .* 0x\.\.\. \(encrypted, \d+ bytes\)\n/);
  const [good, bad] = JSON.parse(verify(name, "--json").stdout).entries;
  assert.deepEqual([good.data, good.entryKey, good.sealed, bad.sealed], ["three", "a", undefined, true]);
});
