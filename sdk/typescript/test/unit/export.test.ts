import assert from "node:assert/strict";
import { test } from "node:test";
import { fromHex, toHex, verifyAnyReceipt, verifyExport, type LogEntry } from "@quorate/client";
import { genesisNamed, vectors } from "../support.js";

type Case = Record<"name" | "genesis" | "log" | "verdict" | "exportHex" | "check" | "block" | "range", string> & {
  entries: string[];
  from?: number;
  to?: number;
};

function* inPieces(file: Uint8Array, length: number) {
  for (let at = 0; at < file.length; at += length) yield file.subarray(at, at + length);
}

for (const given of vectors<Case>("exports.json")) {
  test(`export: ${given.name}`, async () => {
    const [genesis, file, { log }] = [genesisNamed(given.genesis), fromHex(given.exportHex), given];
    const [fromIndex, toIndex] = [given.from, given.to].map((index) => (index ? BigInt(index) : undefined));
    for (const length of [3, file.length]) {
      const entries: string[] = [];
      const onEntry = ({ index, hash }: LogEntry) => entries.push(`${index}:${toHex(hash)}`);
      const verdict = verifyExport(genesis, inPieces(file, length), { log, fromIndex, toIndex, onEntry });
      if (given.verdict === "refused") {
        await assert.rejects(verdict, { check: given.check });
        continue;
      }
      const { block, first, last } = await verdict;
      assert.deepEqual([`${block.height}:${block.id}`, `${log} ${first} ${last}`], [given.block, given.range]);
      assert.deepEqual(entries, given.entries);
      await assert.rejects(verifyExport(genesis, [file], { log: "@other" }), { check: "claim" });
      assert.throws(() => verifyAnyReceipt(genesis, file), /use verifyExport/);
    }
  });
}
