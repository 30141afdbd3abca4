import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { test } from "node:test";
import * as quorate from "@quorate/client";
import { kv, quorum, type Operation, type SchemeName, type Signer } from "@quorate/client";
import { InstanceSchema } from "@quorate/client/proto/members";
import { register } from "../examples/register.js";
import { env } from "./support.js";

const urls = env("QUORATE_RPC").split(",");
const writer = new quorate.Client(urls[0]!);
const reader = new quorate.Client(urls.at(-1)!);
const genesis = quorate.parseGenesis(readFileSync(env("QUORATE_GENESIS")));
const value = Uint8Array.of(1, 2, 3);

const newInstance = (scheme?: SchemeName) => register(writer, `ts-${randomUUID()}`, ["ts-"], scheme);
const { member, signer: sender } = await newInstance();
const unique = () => `${member}/ts-${randomUUID()}`;
const newSigner = (scheme: SchemeName) => quorate.createSigner(scheme, quorate.generateSeed(scheme));

/** Returns once the reader has the transaction's block too. */
async function send(signer: Signer, ...operations: Operation[]) {
  const transaction = await quorate.signTransaction(genesis, signer, {
    operations,
    expiryMillis: await writer.expiry(),
  });
  await writer.submit(transaction);
  const answer = await reader.wait(transaction, { waitMillis: 60_000 });
  assert.ok("height" in answer, answer.status);
  return { transaction, answer };
}

/** A stale read suffices after `send`, and is not refused on a slow machine. */
function fetchReceipt(about: quorate.About, pin?: quorate.Pin) {
  return reader.receipt(about, { pin, consistency: "stale" });
}

for (const scheme of ["ed25519", "ml-dsa-65", "ed25519+ml-dsa-65"] as const) {
  const key = unique();
  if (scheme === "ed25519" || genesis.schemes.includes(scheme)) {
    test(`${scheme} writes a key`, async () => {
      const { signer } = await newInstance(scheme);
      await send(signer, kv.put({ key, value }));
      const { entry } = quorate.verifyKey(genesis, await fetchReceipt({ key }), key);
      assert.deepEqual(entry?.value, value);
      assert.deepEqual(entry?.owner, quorate.addressOf(signer.publicKey));
    });
  } else {
    test(`${scheme} is not of this chain, so both client and node refuse it`, async () => {
      const signer = newSigner(scheme);
      const content = { operations: [kv.put({ key, value })], expiryMillis: await writer.expiry() };
      await assert.rejects(quorate.signTransaction(genesis, signer, content), quorate.UnsupportedSchemeError);
      const forced = await quorate.signTransaction({ ...genesis, schemes: [scheme] }, signer, content);
      await assert.rejects(writer.submit(forced), { code: quorate.RpcCode.TRANSACTION_REFUSED, transient: false });
    });
  }
}

test("a transaction executes once, and its receipt proves no other", async () => {
  const { transaction, answer } = await send(sender, kv.put({ key: unique(), value }));
  assert.deepEqual(await writer.submit(transaction), answer);
  const receipt = await fetchReceipt({ tx: transaction.id });
  const { block, ...outcome } = quorate.verifyTransaction(genesis, receipt, transaction);
  assert.equal(outcome.status, "succeeded");
  assert.deepEqual({ ...outcome, height: block.height }, answer);
  assert.throws(() => quorate.verifyTransaction(genesis, receipt, { id: "00".repeat(32) }), { check: "claim" });
});

test("requests and a subscription move to another node when the first becomes unreachable", async (t) => {
  const sockets: Socket[] = [];
  const { hostname, port } = new URL(urls[0]!);
  const proxy = createServer((socket) => {
    const upstream = connect(Number(port), hostname);
    for (const each of [socket, upstream]) sockets.push(each.on("error", () => {}));
    socket.pipe(upstream).pipe(socket);
  }).listen(0, "127.0.0.1");
  await once(proxy, "listening");
  const cut = () => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  };
  t.after(cut);
  const nodes = [`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, urls.at(-1)!];
  const [submitter, follower] = [new quorate.Client(nodes), new quorate.Client(nodes)];
  const { signer } = await newInstance();
  const submitted: string[] = [];
  async function submit() {
    const content = { operations: [], expiryMillis: await writer.expiry() };
    const transaction = await quorate.signTransaction(genesis, signer, content);
    assert.equal((await submitter.submit(transaction, { waitMillis: 60_000 })).status, "succeeded");
    submitted.push(transaction.id);
  }

  await submit();
  const streamed: unknown[] = [];
  const done = new AbortController();
  const onProgress = ({ node }: quorate.Progress) => streamed.length === 2 && done.abort(new Error(node));
  const filter = { topic: "transactions", sender: signer.publicKey } as const;
  await assert.rejects(
    async () => {
      for await (const { event } of follower.subscribe(filter, { fromHeight: 1n, onProgress, signal: done.signal })) {
        if (streamed.push(event.txId) > 1) continue;
        cut();
        await submit();
      }
    },
    { message: new URL(nodes[1]!).href },
  );
  assert.deepEqual(streamed, submitted);
});

test("a failure is proven", async () => {
  const { transaction, answer } = await send(sender, kv.delete({ key: unique() }));
  const proven = quorate.verifyTransaction(genesis, await fetchReceipt({ tx: transaction.id }), transaction);
  assert.equal(answer.status === "failed" && answer.code, "NO_SUCH_KEY");
  assert.equal(proven.status === "failed" && proven.failure.code, "NO_SUCH_KEY");
});

test("an expired transaction is proven never to execute, for its own expiry only", async () => {
  // The proof is available from two to ten minutes after the expiry.
  const expiryMillis = (await reader.head()).timeMillis - 180_000n;
  const { id } = await quorate.signTransaction(genesis, sender, { operations: [], expiryMillis });
  const receipt = await fetchReceipt({ tx: id, expiryMillis });
  assert.equal(quorate.verifyTransaction(genesis, receipt, { id, expiryMillis }).status, "expired");
  assert.throws(() => quorate.verifyTransaction(genesis, receipt, { id, expiryMillis: 1n }), { check: "claim" });
});

test("an absent key is proven, and says nothing about another key or table", async () => {
  const key = unique();
  const receipt = await fetchReceipt({ key });
  const instance = { table: "members/instances", key, schema: InstanceSchema };
  assert.equal(quorate.verifyKey(genesis, receipt, key).entry, undefined);
  assert.throws(() => quorate.verifyKey(genesis, receipt, "other"), { check: "claim" });
  assert.throws(() => quorate.verifyEntry(genesis, receipt, instance), { check: "claim" });
  assert.throws(() => quorate.verifyDecision(genesis, receipt, key), { check: "claim" });
});

test("an entry of a table is proven from a pin", async () => {
  const pin = await reader.head();
  const { instanceId, signer } = await newInstance();
  const about = { table: "members/instances", key: instanceId };
  // An empty transaction waits until the reader has the registration.
  await send(signer);
  const receipt = await fetchReceipt(about, pin);
  const verify = (pin: quorate.Pin) => quorate.verifyEntry(genesis, receipt, { ...about, schema: InstanceSchema }, pin);
  assert.deepEqual(verify(pin).entry?.key, signer.publicKey);
  assert.throws(() => verify({ ...pin, id: pin.parent }), quorate.ReceiptRefusedError);
});

function policyOf(...approvers: { instanceId: string; signer: Signer }[]) {
  const groups = approvers.map(({ instanceId, signer }) => [
    { name: instanceId, keys: [{ key: quorate.toHex(signer.publicKey) }] },
  ]);
  return quorate.parsePolicy(genesis, JSON.stringify({ chain: genesis.chainId, groups }));
}

const request = { description: "A release", subjects: [quorate.subjectOf("app.tar.gz", "version 1")] };

/** Opens the request for one approver, and returns the statement that approves it. */
async function open(approver: { instanceId: string; signer: Signer }) {
  const [topic, policy] = [unique(), policyOf(approver)];
  const { answer } = await send(sender, quorate.openRequest(policy, topic, request));
  const statement = { chainId: genesis.chainId, topic, request, voter: approver.instanceId, value: "approve" };
  const verify = async (other = policy) =>
    quorate.requireApproval(other, await fetchReceipt({ decision: topic }), { topic, subjects: request.subjects });
  return { topic, height: answer.height, statement, verify };
}

async function relay(signer: Signer, statement: quorate.Statement) {
  const { answer } = await send(
    sender,
    quorate.relayStatement(statement, await quorate.signStatement(signer, statement)),
  );
  assert.equal(answer.status, "succeeded");
}

test("a decision is streamed, proven, and approved only under its approver's key", async () => {
  const approver = await newInstance();
  const { topic, height, statement, verify } = await open(approver);
  await assert.rejects(verify(), { check: "result", pending: true });

  const filter = { topic: "decisions", decision: topic } as const;
  const seen: quorate.Notification[] = [];
  for await (const notification of reader.subscribe(filter, { fromHeight: height, bufferSize: 1 })) {
    seen.push(notification);
    if (seen.length === 1) await relay(approver.signer, statement);
    if (seen.length === 3) break;
  }
  const names = seen.map(({ event }) => event.name);
  assert.deepEqual(names, ["quorum.decision.opened", "quorum.vote.cast", "quorum.decision.made"]);
  for await (const resumed of reader.subscribe(filter, { after: seen[1]! })) {
    assert.deepEqual(resumed, seen[2]);
    break;
  }

  const receipt = await fetchReceipt({ decision: topic });
  const { decision } = quorate.verifyDecision(genesis, receipt, topic);
  assert.equal(decision?.unapprovedResult, "approve");
  assert.deepEqual(quorate.requestHash(decision.request!), quorate.requestHash(request));
  assert.throws(() => quorate.verifyDecision(genesis, receipt, "other"), { check: "claim" });
  assert.deepEqual((await verify()).approvers, [approver.instanceId]);
  await assert.rejects(verify(policyOf({ ...approver, signer: sender })), { check: "signatures", pending: false });
});

for (const scheme of new Set(["ed25519", ...genesis.schemes] as SchemeName[])) {
  test(`${scheme} signs a vote and its withdrawal`, async () => {
    const approver = await newInstance(scheme);
    const { statement, verify } = await open(approver);
    await relay(approver.signer, { ...statement, comment: "rebuilt" });
    assert.equal((await verify()).votes[0]?.comment, "rebuilt");
    await relay(approver.signer, { ...statement, value: undefined });
    await assert.rejects(verify(), { check: "signatures", pending: false });
  });
}

test("a node registers an SSH key, and relays the text of its signature", async () => {
  const approver = { instanceId: unique(), signer: newSigner("ed25519") };
  const { instanceId, signer } = approver;
  await writer.call("system.register", { instanceId, sshKey: policyOf(approver).groups[0]![0]!.keys[0]!.key.text });
  const { topic, statement, verify } = await open(approver);
  const signature = quorate.signatureText(await quorate.signStatement(signer, statement));
  await writer.call("system.quorum.relay_vote", { instanceId, decision: topic, value: "approve", signature });
  // An empty transaction waits until the reader has the vote.
  await send(sender);
  assert.deepEqual((await verify()).approvers, [instanceId]);
});

test("a request that was cancelled is not pending", async () => {
  const { topic, verify } = await open(await newInstance());
  await send(sender, quorum.cancel({ decision: topic }));
  await assert.rejects(verify(), { check: "result", reason: "the request was cancelled", pending: false });
});
