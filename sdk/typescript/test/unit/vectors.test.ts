import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { fromBinary } from "@bufbuild/protobuf";
import {
  addressOf,
  ballotCommitment,
  createSigner,
  FormatError,
  fromHex,
  parseSignature,
  parseSshKey,
  policyPin,
  signatureText,
  signStatement,
  signTransaction,
  statementText,
  toHex,
  UnsupportedSchemeError,
  type Genesis,
  type SchemeName,
  type Statement,
} from "@quorate/client";
import { OpeningSchema, VersionSchema, VoteSchema } from "@quorate/client/proto/approvals";
import { OperationSchema } from "@quorate/client/proto/chain";
import { TransactionBodySchema, TransactionSchema } from "@quorate/client/proto/transaction";
import { openingHash } from "#internal/approvals/opening";
import { readSignature } from "#internal/approvals/signature";
import { hash, join } from "#internal/bytes";
import { decodeHeader, validatorsHash, VoteKind, voteMessage } from "#internal/consensus";
import { isValidSignature, schemeNamed } from "#internal/keys";
import { decodeCanonical } from "#internal/protobuf";
import { listRoot, stateRoot } from "#internal/receipt/merkle";
import { armor, decodeSshSignature, signAsSsh, sshFingerprint, sshKeyLine, unarmor } from "#internal/ssh";
import { genesisNamed, judge, summary, vectors, VECTORS, type Case } from "../support.js";

type Texts<Name extends string> = Record<Name, string>;

const covered: string[] = [];

function each<T>(file: string, run: (given: T) => void | Promise<void>): void {
  covered.push(file);
  describe(file, () => {
    for (const given of vectors<T & { name: string }>(file)) test(given.name, () => run(given));
  });
}

each<Texts<"key" | "message" | "signature"> & { scheme: SchemeName; valid: boolean; seed?: string; address?: string }>(
  "signatures.json",
  async ({ scheme, key, message, signature, valid, seed, address }) => {
    const accepts = (bytes: Uint8Array) =>
      isValidSignature([schemeNamed(scheme)], fromHex(key), fromHex(message), bytes);
    if (address) assert.equal(toHex(addressOf(fromHex(key))), address);
    if (scheme.includes("falcon")) return assert.throws(() => accepts(fromHex(signature)), UnsupportedSchemeError);
    assert.equal(accepts(fromHex(signature)), valid);
    if (seed) {
      const signer = createSigner(scheme, fromHex(seed));
      assert.equal(toHex(signer.publicKey), key);
      assert.ok(accepts(await signer.sign(fromHex(message))));
    }
  },
);

each<Texts<"signature" | "namespace" | "message" | "verdict" | "key"> & { seed?: string }>(
  "ssh-signatures.json",
  async ({ signature, namespace, message, verdict, key, seed }) => {
    const read = () => decodeSshSignature(unarmor("SSH SIGNATURE", signature));
    if (verdict === "malformed") return assert.throws(read, FormatError);
    assert.equal(read().verifies(namespace, fromHex(message)) ? "valid" : "invalid", verdict);
    if (verdict === "valid") assert.equal(sshKeyLine(read().key), key);
    if (seed) {
      const own = await signAsSsh(createSigner("ed25519", fromHex(seed)), namespace, fromHex(message));
      assert.equal(armor("SSH SIGNATURE", own), signature);
    }
  },
);

// Only a node checks the point of a key by itself, and computes its address.
each<Texts<"line" | "verdict" | "key" | "fingerprint">>("ssh-keys.json", ({ line, verdict, key, fingerprint }) => {
  if (verdict === "malformed") return assert.throws(() => parseSshKey(line), FormatError);
  assert.equal(toHex(parseSshKey(line).bytes), key);
  assert.equal(sshFingerprint(parseSshKey(line)), fingerprint);
});

each<Texts<"version" | "hash"> & { valid: boolean }>("versions.json", (given) => {
  const version = fromBinary(VersionSchema, fromHex(given.version));
  if (given.valid) assert.equal(policyPin(version), given.hash);
  else assert.throws(() => policyPin(version), FormatError);
});

interface StatementCase extends Texts<"genesis" | "opening" | "statement" | "seed" | "signature"> {
  action: Statement["action"] | "lift";
  vote?: string;
  hash?: string;
  valid: boolean;
  scheme: SchemeName;
}

each<StatementCase>("statements.json", async (given) => {
  // Only a member's owner lifts a revocation, and the package does not build that statement.
  if (given.action === "lift")
    return assert.ok(readSignature(parseSignature(given.signature)).verifies(given.statement, []));
  const opening = fromBinary(OpeningSchema, fromHex(given.opening));
  const vote = fromBinary(VoteSchema, fromHex(given.vote ?? ""));
  const statement = { action: given.action, chainId: genesisNamed(given.genesis).chainId, opening, vote };
  if (!given.valid) return assert.throws(() => statementText(statement), FormatError);
  if (given.hash) assert.equal(openingHash(opening), given.hash);
  assert.equal(statementText(statement), given.statement);
  const own = signatureText(await signStatement(createSigner(given.scheme, fromHex(given.seed)), statement));
  for (const text of [given.signature, own]) {
    assert.ok(readSignature(parseSignature(text)).verifies(given.statement, [schemeNamed(given.scheme)]));
  }
  // Our ML-DSA signatures are hedged, so their bytes differ.
  if (given.scheme === "ed25519") assert.equal(own, given.signature);
});

/** A client never receives transactions, so the test assembles a node's checks from the package's parts. */
async function failingCheck(genesis: Genesis, bytes: Uint8Array): Promise<string | undefined> {
  try {
    const { body, signature } = decodeCanonical(TransactionSchema, bytes);
    const { chainId, sender, salt, expiry, operations } = decodeCanonical(TransactionBodySchema, body);
    const content = { salt, expiryMillis: expiry, operations: operations.map((call) => ({ module: "any", call })) };
    await signTransaction(genesis, { scheme: "ed25519", publicKey: sender, sign: () => signature }, content);
    if (toHex(chainId) !== genesis.chainId) return "chain";
    const schemes = ["ed25519", ...genesis.schemes].map(schemeNamed);
    return isValidSignature(schemes, sender, join("quorate.transaction.v1", body), signature) ? undefined : "signature";
  } catch (error) {
    if (error instanceof FormatError) return "form";
    throw error;
  }
}

interface TransactionCase extends Texts<"genesis" | "transaction" | "id" | "seed" | "salt"> {
  check?: string;
  scheme: SchemeName;
  expiryMillis: number;
  operations: string[];
}

each<TransactionCase>("transactions.json", async (given) => {
  const genesis = genesisNamed(given.genesis);
  assert.equal(await failingCheck(genesis, fromHex(given.transaction)), given.check);
  if (given.check) return;
  const signed = await signTransaction(genesis, createSigner(given.scheme, fromHex(given.seed)), {
    operations: given.operations.map((hex) => fromBinary(OperationSchema, fromHex(hex))),
    expiryMillis: BigInt(given.expiryMillis),
    salt: fromHex(given.salt),
  });
  assert.equal(signed.id, given.id);
  assert.equal(await failingCheck(genesis, signed.bytes), undefined);
  // Our ML-DSA signatures are hedged, so their bytes differ.
  if (given.scheme === "ed25519") assert.equal(toHex(signed.bytes), given.transaction);
});

each<Texts<"genesis" | "topic" | "instance" | "value" | "nonce" | "commitment">>("commitments.json", (given) => {
  const vote = { decision: given.topic, instanceId: given.instance, value: given.value, nonce: fromHex(given.nonce) };
  assert.equal(toHex(ballotCommitment(genesisNamed(given.genesis), vote)), given.commitment);
});

each<Texts<"header" | "id" | "finalizeMessage"> & { view: number; parentView: number }>("headers.json", (given) => {
  const { id, chain, epoch } = decodeHeader(fromHex(given.header));
  const views = { view: BigInt(given.view), parentView: BigInt(given.parentView) };
  const message = voteMessage(chain, { kind: VoteKind.FINALIZE, epoch, ...views, block: fromHex(id) });
  assert.equal(id, given.id);
  assert.equal(toHex(message), given.finalizeMessage);
});

each<{ root: string; leaves: { leaf: string; siblings: string[] }[] }>("lists.json", ({ root, leaves }) => {
  assert.equal(listRoot(new Uint8Array(), leaves.length, leaves.length, []), undefined);
  for (const [index, { leaf, siblings }] of leaves.entries()) {
    assert.equal(listRoot(fromHex(leaf), index, leaves.length, siblings.map(fromHex)), root);
  }
});

type StateKey = { key: string; value?: string; siblings: string[]; other?: Texts<"keyHash" | "valueHash"> };

each<{ root: string; keys: StateKey[] }>("states.json", ({ root, keys }) => {
  for (const { key, value, siblings, other } of keys) {
    const proof = {
      siblings: siblings.map(fromHex),
      other: other && { keyHash: fromHex(other.keyHash), valueHash: fromHex(other.valueHash) },
    };
    assert.equal(stateRoot(hash(fromHex(key)), value === undefined ? undefined : fromHex(value), proof), root);
  }
});

each<Texts<"name" | "chainId" | "validatorsHash">>("chains.json", (given) => {
  const genesis = genesisNamed(given.name);
  assert.equal(genesis.chainId, given.chainId);
  assert.equal(validatorsHash(genesis.validators), given.validatorsHash);
});

for (const file of ["receipts.json", "approvals.json"]) {
  each<Case>(file, (given) => {
    if (given.genesis === "falcon") assert.throws(() => judge(given), UnsupportedSchemeError);
    else assert.equal(summary(judge(given)), summary(given));
  });
}

test("no file of vectors is left out", () => {
  const files = readdirSync(VECTORS).filter((file) => file.endsWith(".json"));
  // These two have export.test.ts and private-log.test.ts.
  assert.deepEqual(new Set(files), new Set([...covered, "exports.json", "private-logs.json"]));
});
