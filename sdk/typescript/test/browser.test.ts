import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { build } from "esbuild";
import { chromium } from "playwright-core";
import type { SchemeName } from "@quorate/client";
import { env } from "./support.js";

declare const quorate: typeof import("@quorate/client");

/** Runs in the page. */
async function writeAndProve({ url, genesisFile, name }: Record<"url" | "genesisFile" | "name", string>) {
  const client = new quorate.Client(url);
  const genesis = quorate.parseGenesis(genesisFile);
  const scheme = genesis.schemes.at(-1) as SchemeName;
  const signer = quorate.createSigner(scheme, quorate.generateSeed(scheme));
  const member = (await client.call("system.identity")).member as string;
  const { owner } = (await client.call("member.get", { name: member })).member as { owner: string };
  const proof = quorate.toHex(await quorate.proveInstanceKey(signer, member, quorate.fromHex(owner)));
  const publicKey = quorate.toHex(signer.publicKey);
  await client.call("system.register", { instanceId: name, prefixes: [name], publicKey, proof });

  const key = `${member}/${name}`;
  const operations = [quorate.kv.put({ key, value: new TextEncoder().encode("blue") })];
  const transaction = await quorate.signTransaction(genesis, signer, {
    operations,
    expiryMillis: await client.expiry(),
  });
  const answer = await client.submit(transaction, { waitMillis: 60_000 });
  if (answer.status !== "succeeded") throw new Error(answer.status);

  const filter = { topic: "transactions", sender: signer.publicKey } as const;
  for await (const { event } of client.subscribe(filter, { fromHeight: answer.height })) {
    const { entry } = quorate.verifyKey(genesis, await client.receipt({ key }, { consistency: "stale" }), key);
    return { streamed: event.txId === transaction.id, proven: new TextDecoder().decode(entry?.value) };
  }
}

/** Runs in the page. */
async function appendPrivately({ url, genesisFile, name }: Record<"url" | "genesisFile" | "name", string>) {
  const client = new quorate.Client(url, { genesis: quorate.parseGenesis(genesisFile) });
  const log = (await client.call("log.share", { log: `+${name}`, writers: [], retentionMillis: 1n })).log as string;
  await client.appendLog(log, "secret");
  return new TextDecoder().decode((await client.readLog(log, { fromIndex: 1n })).entries[0]?.data);
}

test("the bundle signs, submits, subscribes, verifies and decrypts in Chromium", async (t) => {
  const url = env("QUORATE_RPC").split(",")[0]!;
  const genesisFile = readFileSync(env("QUORATE_GENESIS"), "utf8");
  const bundle = await build({
    entryPoints: ["dist/browser/index.js"],
    bundle: true,
    globalName: "quorate",
    write: false,
  });
  const browser = await chromium.launch({
    executablePath: env("CHROMIUM"),
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  });
  t.after(() => browser.close());
  const page = await browser.newPage();
  // By default, a node accepts only pages of its own origin.
  await page.goto(url);
  await page.evaluate(`${bundle.outputFiles[0]!.text}; void (globalThis.quorate = quorate)`);
  const given = { url, genesisFile, name: `ts-${randomUUID()}` };
  assert.deepEqual(await page.evaluate(writeAndProve, given), { streamed: true, proven: "blue" });
  assert.equal(await page.evaluate(appendPrivately, { ...given, name: `ts-${randomUUID()}` }), "secret");
});
