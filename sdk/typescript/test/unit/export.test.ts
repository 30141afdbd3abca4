import assert from "node:assert/strict";
import { test } from "node:test";
import { fromHex, toHex, verifyAnyReceipt, verifyExport, type LogEntry } from "@quorate/client";
import { genesisNamed, textOf, vectors, type Text } from "../support.js";

type Case = Record<"name" | "genesis" | "log" | "verdict" | "exportHex" | "check" | "block" | "range", string> & {
  entries: string[];
  texts?: Text[];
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
      const entries: LogEntry[] = [];
      const onEntry = (entry: LogEntry) => entries.push(entry);
      const verdict = verifyExport(genesis, inPieces(file, length), { log, fromIndex, toIndex, onEntry });
      if (given.verdict === "refused") {
        await assert.rejects(verdict, { check: given.check });
        continue;
      }
      const { block, first, last } = await verdict;
      assert.deepEqual([`${block.height}:${block.id}`, `${log} ${first} ${last}`], [given.block, given.range]);
      assert.deepEqual(
        entries.map(({ index, hash }) => `${index}:${toHex(hash)}`),
        given.entries,
      );
      if (given.texts) assert.deepEqual(entries.map(textOf), given.texts);
      await assert.rejects(verifyExport(genesis, [file], { log: "@other" }), { check: "claim" });
      assert.throws(() => verifyAnyReceipt(genesis, file), /use verifyExport/);
    }
  });
}
