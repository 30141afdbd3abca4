import assert from "node:assert/strict";
import { test } from "node:test";
import * as quorate from "@quorate/client";
import { genesisNamed, receiptOf, vectors, type Case } from "../support.js";

const approved = vectors<Case>("policies.json").find(({ verdict }) => verdict === "approved")!;
const [genesis, receipt, topic] = [genesisNamed(approved.genesis), receiptOf(approved), approved.topic!];
const policy = quorate.parsePolicy(genesis, approved.policy!);
const signer = quorate.createSigner("ed25519", new Uint8Array(32));
const client = new quorate.Client("http://127.0.0.1:1");
const content = { operations: [], expiryMillis: 1n };
const statement = { chainId: genesis.chainId, topic, request: {}, voter: "acme/ann", value: "approve" };
const requestOf = (sha256: Uint8Array) => ({ subjects: [{ name: "app", sha256 }] });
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
  "members.registerInstance": (sshKey) => quorate.members.registerInstance({ name: "ann", sshKey }),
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
  relayStatement: (value) => quorate.relayStatement(statement, { kind: { case: "ssh", value } } as never),
  signatureText: (value) => quorate.signatureText({ kind: { case: "ssh", value } } as never),
  requestHash: (digest) => quorate.requestHash(requestOf(digest)),
  statementText: (digest) => quorate.statementText({ ...statement, request: requestOf(digest) }),
  openRequest: (digest) => quorate.openRequest(policy, topic, requestOf(digest)),
  "requireApproval, subject": (digest) => quorate.requireApproval(policy, receipt, { topic, ...requestOf(digest) }),
  "requireApproval, receipt": (bytes) => quorate.requireApproval(policy, bytes, { topic }),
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
  const { height, id } = quorate.verifyAnyReceipt(genesis, receipt, policy.trusted).block;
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
    () => quorate.requireApproval(policy, receipt, { topic: bytes }),
    () => quorate.parsePolicy({} as never, approved.policy!),
    () => quorate.kv.put({ key: bytes }),
    () => client.call("system.register", { publicKey: bytes }),
    () => client.receipt({ tx: bytes }),
  ];
  for (const mistake of mistakes) {
    await assert.rejects(async () => mistake(), { name: "TypeError", message: /: pass / }, String(mistake));
  }
});
