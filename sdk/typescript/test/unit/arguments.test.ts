import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import * as quorate from "@quorate/client";
import { CallSchema } from "@quorate/client/proto/kv";
import { genesisNamed, queryOf, receiptOf, vectors, type Case } from "../support.js";

const approved = vectors<Case>("approvals.json").find(({ verdict }) => verdict === "approved")!;
const [genesis, receipt, query] = [genesisNamed(approved.genesis), receiptOf(approved), queryOf(approved)];
const topic = "acme/lunch";
const signer = quorate.createSigner("ed25519", new Uint8Array(32));
// No mistake may get this far.
const server = createServer((_, response) => response.writeHead(500).end())
  .listen(0, "127.0.0.1")
  .unref();
await once(server, "listening");
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
const client = new quorate.Client(url);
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

const AT_ONE = { fromIndex: 1n };
const signed = { id: "00".repeat(32), expiryMillis: 1n, bytes: receipt };
const version = { policy: "acme/releases" };
const signature = await quorate.signStatement(signer, statement);
const NONE = {};

/** Every public function, with arguments of the right types. */
const CALLS: Record<string, unknown[]> = {
  addressOf: [signer.publicKey],
  ballotCommitment: [genesis, { decision: "d", instanceId: "i", value: "v", nonce: new Uint8Array(32) }],
  createSigner: ["ed25519", new Uint8Array(32)],
  fromHex: ["00"],
  generateSeed: ["ed25519"],
  nextVoteNumber: [quorate.requireApproval(genesis, receipt, query).attempt, "ann"],
  normalizeComment: ["a"],
  normalizeDescription: ["a"],
  operation: ["kv", CallSchema, {}],
  parseGenesis: ["{}"],
  parsePin: ["1:00"],
  parseSignature: ["a"],
  parseSshKey: ["a"],
  policyKey: [signer.publicKey],
  policyPin: [version],
  proveInstanceKey: [signer, "acme", signer.publicKey],
  requireApproval: [genesis, receipt, query, undefined],
  signStatement: [signer, statement],
  signTransaction: [genesis, signer, content],
  signatureText: [signature],
  statementOperation: [statement, signature],
  statementText: [statement],
  stringifyJson: [],
  subjectOf: ["app", "a"],
  toHex: [receipt],
  verifyAnyReceipt: [genesis, receipt, undefined],
  verifyDecision: [genesis, receipt, topic, undefined],
  verifyEntry: [genesis, receipt, { table: "kv/values", key: "a", schema: CallSchema }, undefined],
  verifyExport: [genesis, [receipt], NONE],
  verifyKey: [genesis, receipt, "a", undefined],
  verifyLog: [genesis, receipt, { log: topic, limit: 1 }, undefined],
  verifyRequest: [genesis, receipt, query, undefined],
  verifyTransaction: [genesis, receipt, { id: signed.id }, undefined],
  verifyTransactionContent: [genesis, receipt, { id: signed.id }, undefined],
};

const METHODS: Record<string, unknown[]> = {
  appendAll: [topic, [{ id: "a", data: "a" }], NONE],
  appendLog: [topic, "a", NONE],
  call: ["kv.get", NONE, NONE],
  expiry: [1000, NONE],
  findInLog: [topic, "a", { member: "acme" }],
  followLog: [topic, AT_ONE],
  getVerified: [genesis, topic, NONE],
  head: [NONE],
  logTerms: [topic, NONE],
  openProducer: [topic, "a", NONE],
  publishPolicy: [version, NONE],
  readLog: [topic, AT_ONE],
  receipt: [{ key: topic }, NONE],
  relay: [statement, signature, NONE],
  submit: [{ bytes: receipt }, NONE],
  subscribe: [{ topic: "blocks" }, { fromHeight: 1n }],
  wait: [{ id: signed.id, expiryMillis: 1n }, NONE],
};

/** The call with one argument, or one member of an argument, replaced by a value that fits nowhere. */
function* mistakesIn(good: unknown[]): Generator<[string, unknown[]]> {
  const replaced = (i: number, value: unknown) => good.map((each, j) => (j === i ? value : each));
  for (const [i, argument] of good.entries()) {
    for (const wrong of [null, true]) yield [`${wrong} as argument ${i}`, replaced(i, wrong)];
    const isOurs = [genesis, CallSchema, signature, CALLS.nextVoteNumber![0]].includes(argument);
    if (isOurs || argument?.constructor !== Object) continue;
    for (const name in argument)
      yield [`${name} of argument ${i}`, replaced(i, { ...argument, [name]: Symbol.iterator })];
  }
}

async function outcomeOf(call: () => unknown): Promise<string> {
  try {
    const result = (await call()) as { next?: () => unknown } | undefined;
    await result?.next?.();
    return "accepted";
  } catch (error) {
    return String(error);
  }
}

const NAMED = /^TypeError: .*: pass |^FormatError: /;

test("every public call names an argument of the wrong type, before it asks a node or judges a receipt", async () => {
  const functions = Object.entries(quorate).filter(
    ([name, value]) => /^[a-z]/.test(name) && typeof value === "function",
  );
  const methods = Object.getOwnPropertyNames(quorate.Client.prototype).filter((name) => name !== "constructor");
  const unnamed = [];
  for (const [owner, names, table] of [
    [quorate, functions.map(([name]) => name), CALLS],
    [client, methods, METHODS],
  ] as const) {
    assert.deepEqual([...names].sort(), Object.keys(table).sort());
    for (const name of names) {
      for (const [mistake, args] of mistakesIn(table[name]!)) {
        const outcome = await outcomeOf(() => Reflect.apply(Reflect.get(owner, name), owner, args));
        if (!NAMED.test(outcome)) unnamed.push(`${name}, ${mistake}: ${outcome}`);
      }
    }
  }
  assert.deepEqual(unnamed, []);
});

test("an option with a wrong value or a misspelt name reaches no node", async () => {
  const other = new quorate.Client(url, { genesis: genesisNamed("log") });
  for (const mistake of [
    () => new quorate.Client(url, { timeoutMillis: Infinity }),
    () => new quorate.Client(url, { timeout: 5 } as never),
    () => new quorate.Client(url, "token" as never),
    () => client.appendLog(topic, "a", { if_index: 1n } as never),
    () => client.appendLog(topic, "a", { ifIndex: 0n }),
    () => client.appendLog(topic, "a", { id: "a".repeat(257) }),
    () => client.appendLog(topic, "a", { ifExists: "false" as never }),
    () => client.appendLog(topic, new Uint8Array(61_441)),
    () => client.appendLog(topic, new Uint8Array(61_440), { entryKey: "k" }),
    () => client.appendLog(topic, "a", { entryKey: "" }),
    () => client.appendLog(topic, "a", { headers: { a: "b" } as never }),
    () => client.appendLog(topic, "a", { headers: [{ name: "", value: "" }] }),
    () => client.appendLog(topic, "a", { headers: Array(65).fill({ name: "a", value: "" }) }),
    () => client.openProducer(topic, "auto:1"),
    () => client.readLog(topic, { entryKey: "k", after: "1" }),
    () => client.followLog(topic, { ...AT_ONE, entryKey: "k" } as never),
    () => client.head({ signal: new AbortController() as never }),
    () => client.readLog(topic, { ...AT_ONE, limit: 1001 }),
    () => client.readLog(topic, { ...AT_ONE, waitMillis: 30_001 }),
    () => client.readLog(topic, { ...AT_ONE, consistency: "strong" as never }),
    () => client.readLog(topic, { ...AT_ONE, verify: true as never }),
    () => client.readLog(topic, { ...AT_ONE, verify: {} }),
    () => client.followLog(topic, { ...AT_ONE, genesis } as never),
    () => other.followLog(topic, { ...AT_ONE, verify: { genesis } }),
    () => quorate.parseGenesis("genesis.json"),
    () => quorate.verifyExport(genesis, "orders.export" as never),
    () => quorate.verifyExport(genesis, receipt as never),
    () => quorate.verifyExport(genesis, ["text"] as never),
    () => quorate.verifyExport(genesis, [], topic as never),
  ]) {
    assert.match(await outcomeOf(mistake), NAMED, String(mistake));
  }
});
