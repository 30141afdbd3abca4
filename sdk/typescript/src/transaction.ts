// encodings.md, Transactions.
import { randomBytes } from "@noble/hashes/utils.js";
import { requireBigInt, requireBytes, requireIterable, requireObject } from "./arguments.js";
import { fromHex, hash, join, toHex } from "./bytes.js";
import { UnsupportedSchemeError, wellFormed } from "./errors.js";
import { OperationSchema } from "./gen/quorate/chain_pb.js";
import { CallSchema as LogCall } from "./gen/quorate/log_v3_pb.js";
import { TransactionBodySchema, TransactionSchema } from "./gen/quorate/transaction_pb.js";
import { requireGenesis, type Genesis } from "./genesis.js";
import { publicKeyOf, requireSigner, signWith, type Signer } from "./keys.js";
import type { Operation } from "./operations.js";
import { encode, requireFieldTypes, tryDecode } from "./protobuf.js";
import { isPrivateLog } from "./receipt/range.js";

/** A transaction that executes at most once, however often and wherever it is submitted. */
export interface SignedTransaction {
  /** In hex. */
  readonly id: string;
  readonly expiryMillis: bigint;
  readonly bytes: Uint8Array;
}

/** What {@link signTransaction} signs. */
export interface TransactionContent {
  /** All of them apply, or none. */
  operations: readonly Operation[];
  /** The last block time at which it may execute: see `Client.expiry`. */
  expiryMillis: bigint;
  /** 16 bytes; random by default. */
  salt?: Uint8Array;
}

/** The chain would refuse such an append, but every member could read its text by then. */
function requireNoPrivateAppend({ module, call }: Operation): void {
  const kind = module === "log" ? tryDecode(LogCall, call)?.kind : undefined;
  wellFormed(
    (kind?.case !== "append" && kind?.case !== "batch") || !isPrivateLog(kind.value.log),
    "only a node can encrypt an entry of a private log: append with Client.appendLog or Client.appendAll",
  );
}

/** Signs offline. Each call makes a new transaction, so **to retry, submit the same result again**. */
export async function signTransaction(
  genesis: Genesis,
  signer: Signer,
  content: TransactionContent,
): Promise<SignedTransaction> {
  requireGenesis(genesis);
  requireSigner(signer);
  requireObject("the content of the transaction", content);
  const { operations, expiryMillis, salt = randomBytes(16) } = content;
  requireIterable("operations", operations, "an array of operations");
  requireBigInt("expiryMillis", expiryMillis);
  requireBytes("the salt", salt);
  for (const operation of operations) requireFieldTypes(OperationSchema, operation);
  for (const operation of operations) requireNoPrivateAppend(operation);
  const accepted = new Set(["ed25519", ...genesis.schemes]);
  if (!accepted.has(signer.scheme)) {
    throw new UnsupportedSchemeError(signer.scheme, `on the chain ${genesis.name}, use ${[...accepted].join(" or ")}`);
  }
  wellFormed(salt.length === 16, "the salt must have 16 bytes");
  wellFormed(operations.length <= 256, "the transaction has more than 256 operations: split it");
  const body = encode(TransactionBodySchema, {
    chainId: fromHex(genesis.chainId),
    sender: publicKeyOf(signer),
    salt,
    expiry: expiryMillis,
    operations: operations.map((operation) => encode(OperationSchema, operation)),
  });
  const signature = await signWith(signer, join("quorate.transaction.v1", body));
  const id = toHex(hash("quorate.transaction.id.v1", body));
  return { id, expiryMillis, bytes: encode(TransactionSchema, { body, signature }) };
}
