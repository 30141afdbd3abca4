// Uses the TypeScript client as the drivers for Python and Go use theirs, but ends at the first error. It also
// subscribes, and prints "block HEIGHT" for each block. It runs in the directory of the built package.
import { readFileSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";
import { Client, parseGenesis } from "@quorate/client";

const [genesisFile, log, url, tokenFile] = process.argv.slice(2);
const client = new Client(url, { genesis: parseGenesis(readFileSync(genesisFile)), tokenFile });
const say = (...words) => process.stdout.write(`${words.join(" ")}\n`);

async function follow() {
  for await (const { index, id } of client.followLog(log, { fromIndex: 1n })) say("read", index, id);
}

async function subscribe() {
  for await (const { height } of client.subscribe({ topic: "blocks" }, { fromHeight: 1n })) say("block", height);
}

async function append() {
  for await (const line of createInterface({ input: process.stdin })) {
    const [id, data] = line.split(" ");
    say("appended", (await client.appendLog(log, data, { id })).index, id);
  }
}

await Promise.race([follow(), subscribe(), append()]);
process.exit();
