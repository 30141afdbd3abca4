// Two of three reviewers approve a release, and the deployment checks that offline.
// Usage: npm run example -- URL [GENESIS]
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  Choice,
  Client,
  createSigner,
  fromHex,
  generateSeed,
  parseGenesis,
  policyKey,
  policyPin,
  requireApproval,
  signStatement,
  subjectOf,
  verifyRequest,
  type Signer,
  type Statement,
} from "@quorate/client";

const [url = "http://127.0.0.1:9944", genesisFile] = process.argv.slice(2);
const client = new Client(url);

// The node only selects among files that we already trust. A real program has one genesis file.
const files = genesisFile ? [genesisFile] : ["../../config/chains/dev.json", "../../config/chains/local.json"];
const { chain } = await client.head().catch((error: Error) => {
  console.error(`${error.message}\nIs quorate devnet running?`);
  process.exit(1);
});
const genesis = files.map((file) => parseGenesis(readFileSync(file))).find(({ chainId }) => chainId === chain);
if (!genesis) throw new Error("the node runs another chain: pass its genesis file after the URL");
const { chainId } = genesis;

// Each reviewer and the pipeline have a key of their own. The chain knows these keys only from the policy.
const newSigner = () => createSigner("ed25519", generateSeed("ed25519"));
const reviewers = ["ann", "ben", "cleo"].map((name) => ({ name, signer: newSigner() }));
const pipeline = { name: "pipeline", signer: newSigner() };
const person = ({ name, signer }: { name: string; signer: Signer }) => ({ name, keys: [policyKey(signer.publicKey)] });

// An operator publishes the policy once. Names are never reused, so each run has its own.
const member = (await client.call("system.identity")).member as string;
const version = {
  chain: fromHex(chainId),
  policy: `${member}/releases-${randomUUID().slice(0, 8)}`,
  number: 1,
  groups: [{ name: "reviewers", member, people: reviewers.map(person) }],
  requesters: [{ person: person(pipeline), member }],
  minGroups: 1,
  perGroup: 2,
  amendmentGroups: 1,
};
await client.publishPolicy(version);
const policy = policyPin(version);

const send = async (signer: Signer, statement: Statement) =>
  client.relay(statement, await signStatement(signer, statement));

// The pipeline asks for the approval of an artifact.
const request = "release-7";
const artifact = subjectOf("app.tar.gz", "version 1.4.0");
const opening = {
  id: { name: { policy: version.policy, name: request }, number: 1 },
  version: fromHex(policy),
  signer: pipeline.name,
  deadline: (BigInt(Date.now()) / 1000n + 3600n) * 1000n,
  description: "Release 1.4.0",
  kind: { case: "request" as const, value: { subjects: [artifact] } },
};
const fromHeight = await send(pipeline.signer, { action: "opening", chainId, opening });

for (const { name, signer } of reviewers.slice(0, 2)) {
  const vote = { signer: name, number: 1, choice: Choice.APPROVE };
  await send(signer, { action: "vote", chainId, opening, vote });
}

const query = { policy, request, subjects: [artifact], maxAgeMillis: 600_000n };
for await (const { event, height } of client.subscribe({ topic: "events", module: "approvals" }, { fromHeight })) {
  console.log(event.name);
  const receipt = await client.receipt({ policy, request }, { minHeight: height });
  if (verifyRequest(genesis, receipt, query).status !== "WAITING") break;
}

const receipt = await client.receipt({ policy, request });
// From here on, no node is needed.
const approval = requireApproval(genesis, receipt, query);
console.log(`approved: ${request} by ${approval.approvers.join(" and ")}`);

const backDoor = subjectOf("app.tar.gz", "version 1.4.0 with a back door");
const { cause } = verifyRequest(genesis, receipt, { ...query, subjects: [backDoor] });
console.log(`another artifact is not approved: ${cause}`);
