// verifying.md, The exit status. The tests of quorate verify run the same cases.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { vectors, VECTORS, type Case } from "../support.js";

const CASES = "../../tests/simulation/src/test/resources/verify";
const directory = mkdtempSync(join(tmpdir(), "quorate-status-"));
after(() => rmSync(directory, { recursive: true }));
const known = ["receipts", "approvals", "exports"].flatMap((file) =>
  vectors<Case & { exportHex?: string }>(`${file}.json`),
);

function argumentsOf(receipt: string, options: string): string {
  if (receipt.endsWith(".receipt")) return `${CASES}/${receipt} --chain ${CASES}/genesis.json ${options}`;
  const {
    genesis,
    receiptHex,
    exportHex,
    policy,
    request,
    subjects = [],
  } = known.find(({ name }) => name === receipt)!;
  const file = join(directory, "receipt");
  writeFileSync(file, (exportHex ?? receiptHex)!, "hex");
  const named = subjects.map(({ name, sha256 }) => ` --subject ${name}=sha256:${sha256}`).join("");
  const approval = `--policy ${policy} --request ${request}${named}`;
  return `${file} --chain ${VECTORS}/genesis/${genesis}.json ${options.replace("APPROVAL", approval)}`;
}

for (const line of readFileSync(`${CASES}/cases.txt`, "utf8").match(/^\d.*/gm)!) {
  test(line, () => {
    const [status, word, receipt, options] = line.split("|").map((column) => column.trim());
    const words = `dist/quorate-verify.mjs --json ${argumentsOf(receipt!, options!)}`.trim().split(" ");
    const ran = spawnSync(process.execPath, words, { encoding: "utf8" });
    assert.equal(ran.status, Number(status), ran.stdout + ran.stderr);
    if (word) {
      const { proven, cause, answer } = JSON.parse(ran.stdout);
      assert.deepEqual([proven, cause ?? answer], [true, word]);
    }
  });
}
