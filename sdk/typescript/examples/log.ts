// Appends to a shared log, and follows it. Usage: npm run example:log -- URL GENESIS
import { readFileSync } from "node:fs";
import { Client, parseGenesis } from "@quorate/client";

const [url = "http://127.0.0.1:9944", genesisFile = "../../config/chains/local.json"] = process.argv.slice(2);
const genesis = parseGenesis(readFileSync(genesisFile));
const client = new Client(url, { genesis });

const answer = await client.appendLog("@shared", "hello");
if (!("index" in answer)) throw new Error(`not appended: ${answer.outcome}`);

for await (const entry of client.followLog("@shared", { fromIndex: answer.index })) {
  console.log(`proven: ${entry.member} appended ${new TextDecoder().decode(entry.data)}`);
  // Store entry.position with the entry's effects, and resume with { after: position }.
  break;
}
