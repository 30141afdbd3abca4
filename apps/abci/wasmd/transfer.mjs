// Sends a transfer with CosmJS at one adapter, and finds it at another. apps/abci/wasmd/run runs this.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { assertIsDeliverTxSuccess, coins, SigningStargateClient, StargateClient } from "@cosmjs/stargate";

const [keyFile, recipient, sendUrl, findUrl] = process.argv.slice(2);
const { mnemonic, address } = JSON.parse(readFileSync(keyFile, "utf8"));
const wallet = await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, { prefix: "wasm" });
const sender = await SigningStargateClient.connectWithSigner(sendUrl, wallet);
const finder = await StargateClient.connect(findUrl);
const balance = async () => Number((await finder.getBalance(recipient, "stake")).amount);
const before = await balance();

const amount = 1234;
const sent = await sender.sendTokens(address, recipient, coins(amount, "stake"), { amount: [], gas: "200000" });
assertIsDeliverTxSuccess(sent);
for (let polls = 0; (await finder.getHeight()) < sent.height; polls++) {
  assert.ok(polls < 600, `${findUrl} has not reached height ${sent.height}`);
  await setTimeout(100);
}

const found = await finder.getTx(sent.transactionHash);
assert.equal(found.height, sent.height);
assert.deepEqual(await finder.searchTx(`message.sender='${address}' AND transfer.recipient='${recipient}'`), [found]);
assert.deepEqual((await finder.getBlock(sent.height)).txs, [found.tx]);
assert.equal(await balance(), before + amount);
console.log(
  `CosmJS has transferred ${amount} stake at height ${sent.height}. Another copy finds that by hash and by search.`,
);
