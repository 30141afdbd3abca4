// The benchmark's driver for TypeScript. README.md describes its arguments.
import { createReadStream, readFileSync } from "node:fs";
import { Client, parseGenesis, verifyExport, type LogEntry } from "@quorate/client";

const [action, genesisFile, source, log] = process.argv.slice(2) as [string, string, string, string];
const [count, size] = process.argv.slice(6).map(Number) as [number, number];
const genesis = parseGenesis(readFileSync(genesisFile));
let seen = 0;

function see(index: bigint | undefined, id: string | undefined, length: number): void {
  seen++;
  if (index !== BigInt(seen) || !id?.endsWith(`-${seen}`) || length !== size) {
    throw new Error(`entry ${seen} has the index ${index}, the id ${id} and ${length} bytes`);
  }
}

const onEntry = ({ index, id, data }: LogEntry): void => see(index, id, data.length);

const client = action === "verify" ? undefined : new Client(source, { genesis });
const began = performance.now();
if (!client) {
  await verifyExport(genesis, createReadStream(source), { log, onEntry });
} else if (action === "append") {
  const data = new TextEncoder().encode("x".repeat(size));
  const entries = Array.from({ length: count }, () => ({ data }));
  for (const { index, id } of await client.appendAll(log, entries)) see(index, id, size);
} else {
  for await (const entry of client.followLog(log, { from: "oldest" })) {
    onEntry(entry);
    if (seen === count) break;
  }
}
if (seen !== count) throw new Error(`there were ${seen} entries, and not ${count}`);
console.log((performance.now() - began) / 1000);
