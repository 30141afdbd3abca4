// Imports numbered rows, and reads those of one order. Usage: node build/examples/orders.js URL GENESIS
import { readFileSync } from "node:fs";
import { Client, parseGenesis } from "@quorate/client";

const [url = "http://127.0.0.1:9944", genesisFile = "../../config/chains/local.json"] = process.argv.slice(2);
const client = new Client(url, { genesis: parseGenesis(readFileSync(genesisFile)) });

const rows = [
  { sequence: 10n, entryKey: "order-7", data: "paid", headers: [{ name: "source", value: "shop" }] },
  { sequence: 11n, entryKey: "order-8", data: "paid" },
  { sequence: 15n, entryKey: "order-7", data: "shipped" },
];
const producer = await client.openProducer("@shared", "import");
await producer.appendAll(rows.filter(({ sequence }) => sequence > producer.lastSequence));

const { entries } = await client.readLog("@shared", { entryKey: "order-7" });
console.log(`proven: order-7 was ${entries.map(({ data }) => new TextDecoder().decode(data)).join(" and ")}`);
