// receipts.md, The content of a transaction.
import { equal, hash, join, toHex } from "../bytes.js";
import { check } from "../errors.js";
import { OperationSchema } from "../gen/quorate/chain_pb.js";
import { addressOf, isValidSignature, schemeNamed, type Scheme } from "../keys.js";
import type { Operation } from "../operations.js";
import { tryDecode } from "../protobuf.js";
import type { SignedContent } from "./form.js";

/** What a transaction said. */
export interface ContentFacts {
  /** The address of the key that signed it. Which member has that key is not proven. */
  sender: Uint8Array;
  /** In a failed transaction they may be malformed. An undecodable one has the module "", and its bytes as the call. */
  operations: Operation[];
}

export function checkContent({ signed, body }: SignedContent, id: Uint8Array, chain: string, schemes: Scheme[]): void {
  const hasId = equal(hash("quorate.transaction.id.v1", signed.body), id);
  check("content", hasId, "the sender and calls are those of another transaction than the result");
  check("content", toHex(body.chainId) === chain, "the transaction is for another chain");
  const message = join("quorate.transaction.v1", signed.body);
  const isSigned = isValidSignature([schemeNamed("ed25519"), ...schemes], body.sender, message, signed.signature);
  check("content", isSigned, "the sender's signature is invalid");
}

export function contentFacts({ body }: SignedContent): ContentFacts {
  const operations = body.operations.map((bytes) => {
    const operation = tryDecode(OperationSchema, bytes);
    return operation?.module ? { module: operation.module, call: operation.call } : { module: "", call: bytes };
  });
  return { sender: addressOf(body.sender), operations };
}
