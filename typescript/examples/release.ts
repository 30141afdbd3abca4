// Two of three reviewers approve a release, and the deployment checks that offline.
// Usage: npm run example -- URL [GENESIS]
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  Client,
  openRequest,
  parseGenesis,
  parsePolicy,
  PolicyUnmetError,
  relayStatement,
  requireApproval,
  signStatement,
  signTransaction,
  subjectOf,
  toHex,
  type Operation,
  type Signer,
} from "@quorate/client";
import { register } from "./register.js";

const [url = "http://127.0.0.1:9944", genesisFile] = process.argv.slice(2);
const client = new Client(url);

// The node only selects among files that we already trust. A real program has one genesis file.
const files = genesisFile ? [genesisFile] : ["../config/chains/dev.json", "../config/chains/local.json"];
const { chain } = await client.head().catch((error: Error) => {
  console.error(`${error.message}\nIs quorate devnet running?`);
  process.exit(1);
});
const genesis = files.map((file) => parseGenesis(readFileSync(file))).find(({ chainId }) => chainId === chain);
if (!genesis) throw new Error("the node runs another chain: pass its genesis file after the URL");

const send = async (signer: Signer, ...operations: Operation[]) => {
  const transaction = await signTransaction(genesis, signer, { operations, expiryMillis: await client.expiry() });
  let answer = await client.submit(transaction);
  while (answer.status === "pending") answer = await client.submit(transaction);
  if (answer.status !== "succeeded") throw new Error(answer.status === "failed" ? answer.message : answer.status);
  return answer.height;
};

// Each reviewer is an instance with a key of its own. Names are never reused, so each run has its own.
const run = randomUUID().slice(0, 8);
const reviewers = await Promise.all(["ann", "ben", "cleo"].map((name) => register(client, `${name}-${run}`)));

const policyText = JSON.stringify({
  chain: genesis.chainId,
  groups: [reviewers.map(({ instanceId, signer }) => ({ name: instanceId, keys: [{ key: toHex(signer.publicKey) }] }))],
  perGroup: 2,
});
const policy = parsePolicy(genesis, policyText);

// The pipeline asks for the approval of an artifact.
const pipeline = await register(client, `pipeline-${run}`, ["release-"]);
const topic = `${pipeline.member}/release-${run}`;
const artifact = subjectOf("app.tar.gz", "version 1.4.0");
const request = { description: "Release 1.4.0", subjects: [artifact] };
const fromHeight = await send(pipeline.signer, openRequest(policy, topic, request));

for (const { instanceId, signer } of reviewers.slice(0, 2)) {
  const statement = { chainId: genesis.chainId, topic, request, voter: instanceId, value: "approve" };
  await send(signer, relayStatement(statement, await signStatement(signer, statement)));
}

for await (const { event } of client.subscribe({ topic: "decisions", decision: topic }, { fromHeight })) {
  console.log(event.name);
  if (event.name === "quorum.decision.made" || event.name === "quorum.decision.closed") break;
}

const receipt = await client.receipt({ decision: topic }, { pin: policy.trusted });
// From here on, no node is needed.
const approval = requireApproval(policy, receipt, { topic, subjects: [artifact], maxAgeMillis: 600_000n });
console.log(`approved: ${approval.topic} by ${approval.approvers.join(" and ")}`);

try {
  requireApproval(policy, receipt, { topic, subjects: [subjectOf("app.tar.gz", "version 1.4.0 with a back door")] });
} catch (error) {
  if (!(error instanceof PolicyUnmetError)) throw error;
  console.log(`another artifact is not approved: check ${error.check}`);
}
