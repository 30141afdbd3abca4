// Writes a value, and proves it. Usage: npm run example:store -- URL GENESIS
import { readFileSync } from "node:fs";
import { Client, kv, parseGenesis, signTransaction, verifyKey } from "@quorate/client";
import { register } from "./register.js";

const [url = "http://127.0.0.1:9944", genesisFile = "../../config/chains/local.json"] = process.argv.slice(2);
const genesis = parseGenesis(readFileSync(genesisFile));
const client = new Client(url, { genesis });
const { member, signer } = await register(client, `painter-${Date.now()}`, ["colour-"]);

const key = `${member}/colour-${Date.now()}`;
const operations = [kv.put({ key, value: new TextEncoder().encode("blue") })];
const transaction = await signTransaction(genesis, signer, { operations, expiryMillis: await client.expiry() });
let answer = await client.submit(transaction);
while (answer.status === "pending") answer = await client.submit(transaction);
if (answer.status !== "succeeded") throw new Error(`not written: ${answer.status}`);

const receipt = await client.receipt({ key }, { minHeight: answer.height });
const { entry } = verifyKey(genesis, receipt, key);
console.log(`proven: ${key} is ${entry ? new TextDecoder().decode(entry.value) : "absent"}`);
