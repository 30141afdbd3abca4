import assert from "node:assert/strict";
import { test } from "node:test";
import * as quorate from "@quorate/client";
import { genesisNamed, queryOf, receiptOf, vectors, type Case } from "../support.js";

const approved = vectors<Case>("approvals.json").find(({ verdict }) => verdict === "approved")!;
const [genesis, receipt, query] = [genesisNamed(approved.genesis), receiptOf(approved), queryOf(approved)];
const topic = "acme/lunch";
const signer = quorate.createSigner("ed25519", new Uint8Array(32));
const client = new quorate.Client("http://127.0.0.1:1");
const content = { operations: [], expiryMillis: 1n };
const { opening } = quorate.requireApproval(genesis, receipt, query).attempt;
const statement = { action: "opening", chainId: genesis.chainId, opening } as const;
const requestOf = (sha256: Uint8Array) => ({ subjects: [{ name: "app", sha256 }] });
const statementOf = (sha256: Uint8Array): quorate.Statement => ({
  ...statement,
  opening: { kind: { case: "request", value: requestOf(sha256) } },
});
const postQuantum = { ...signer, scheme: "ml-dsa-65" } as const;

/** Each place where a caller passes bytes. */
const places: Record<string, (bytes: Uint8Array) => unknown> = {
  toHex: (bytes) => quorate.toHex(bytes),
  addressOf: (key) => quorate.addressOf(key),
  createSigner: (seed) => quorate.createSigner("ed25519", seed),
  "Signer.sign": (message) => signer.sign(message),
  "proveInstanceKey, owner": (owner) => quorate.proveInstanceKey(signer, "acme", owner),
  "proveInstanceKey, signature": (bytes) =>
    quorate.proveInstanceKey({ ...signer, sign: () => bytes }, "acme", signer.publicKey),
  ballotCommitment: (nonce) => quorate.ballotCommitment(genesis, { decision: "d", instanceId: "i", value: "v", nonce }),
  "kv.put": (value) => quorate.kv.put({ key: "a", value }),
  "members.registerInstance": (key) => quorate.members.registerInstance({ name: "ann", key }),
  "signTransaction, salt": (salt) => quorate.signTransaction(genesis, signer, { ...content, salt }),
  "signTransaction, operation": (call) =>
    quorate.signTransaction(genesis, signer, { ...content, operations: [{ module: "kv", call }] }),
  "signTransaction, key": (publicKey) => quorate.signTransaction(genesis, { ...signer, publicKey }, content),
  "signTransaction, signature": (bytes) => quorate.signTransaction(genesis, { ...signer, sign: () => bytes }, content),
  "signStatement, key": (publicKey) => quorate.signStatement({ ...signer, publicKey }, statement),
  "signStatement, signature": (bytes) => quorate.signStatement({ ...signer, sign: () => bytes }, statement),
  "signStatement, post-quantum key": (publicKey) => quorate.signStatement({ ...postQuantum, publicKey }, statement),
  "signStatement, post-quantum signature": (bytes) =>
    quorate.signStatement({ ...postQuantum, sign: () => bytes }, statement),
  statementOperation: (value) => quorate.statementOperation(statement, { kind: { case: "ssh", value } } as never),
  signatureText: (value) => quorate.signatureText({ kind: { case: "ssh", value } } as never),
  statementText: (digest) => quorate.statementText(statementOf(digest)),
  policyPin: (chain) => quorate.policyPin({ chain }),
  "Client.publishPolicy": (chain) => client.publishPolicy({ chain }),
  "Client.relay": (value) => client.relay(statement, { kind: { case: "ssh", value } } as never),
  "requireApproval, subject": (digest) => quorate.requireApproval(genesis, receipt, { ...query, ...requestOf(digest) }),
  "requireApproval, receipt": (bytes) => quorate.requireApproval(genesis, bytes, query),
  "verifyKey, receipt": (bytes) => quorate.verifyKey(genesis, bytes, "a"),
  "verifyAnyReceipt, genesis": (key) =>
    quorate.verifyAnyReceipt({ ...genesis, validators: genesis.validators.map((each) => ({ ...each, key })) }, receipt),
  "Client.submit": (bytes) => client.submit({ id: "00", expiryMillis: 1n, bytes }),
  "Client.subscribe": (sender) => client.subscribe({ topic: "transactions", sender }, { fromHeight: 1n }),
};

// The strings have the lengths of a salt and of a key, in characters and in bytes.
const notBytes = ["ab".repeat(8), "ab".repeat(16), "ab".repeat(32), new ArrayBuffer(32), Array(32).fill(1), 7, null];

for (const [name, pass] of Object.entries(places)) {
  test(`${name} takes only bytes`, async () => {
    for (const value of notBytes) {
      await assert.rejects(async () => pass(value as never), { name: "TypeError", message: /: pass .*Uint8Array/ });
    }
  });
}

test("an argument of another wrong type is no verdict on a genuine receipt", async () => {
  const { height, id } = quorate.verifyAnyReceipt(genesis, receipt).block;
  const bytes = quorate.fromHex(id) as never;
  const mistakes = [
    () => quorate.verifyDecision(genesis, receipt, topic, { height, id: bytes }),
    () => quorate.verifyDecision(genesis, receipt, topic, { height: Number(height) as never, id }),
    () => quorate.verifyDecision(genesis, receipt, topic, `${height}:${id}` as never),
    () => quorate.verifyDecision(genesis, receipt, bytes),
    () => quorate.verifyDecision("{}" as never, receipt, topic),
    () => quorate.verifyKey(genesis, receipt, bytes),
    () => quorate.verifyTransaction(genesis, receipt, { id: bytes }),
    () => quorate.verifyTransaction(genesis, receipt, { id, expiryMillis: 1 as never }),
    () => quorate.requireApproval(genesis, receipt, { ...query, policy: bytes }),
    () => quorate.requireApproval(genesis, receipt, { ...query, request: bytes }),
    () => quorate.requireApproval(genesis, receipt, { ...query, maxAgeMillis: 1 as never }),
    () => quorate.requireApproval(genesis, receipt, { ...query, acceptOlderVersions: "false" as never }),
    () => quorate.kv.put({ key: bytes }),
    () => client.call("system.register", { publicKey: bytes }),
    () => client.receipt({ tx: bytes }),
  ];
  for (const mistake of mistakes) {
    await assert.rejects(async () => mistake(), { name: "TypeError", message: /: pass / }, String(mistake));
  }
});
