// receipts.md, The JSON form. This only translates; form.ts checks the binary form that results.
import { equal, fromHex, join, MIB, uint, ZERO_HASH, type Content } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { TransactionResultSchema } from "../gen/quorate/transaction_pb.js";
import { ReceiptSchema } from "../gen/quorate/wire_pb.js";
import { parseJson, type Json } from "../json.js";
import { encode } from "../protobuf.js";
import {
  anyObject,
  boolean,
  bytes,
  int32,
  list,
  map,
  matching,
  object,
  oneOf,
  optional,
  text,
  uint31,
  uint63,
} from "../shape.js";

const digest = map(matching(/^[0-9a-f]{64}$/, "32 bytes in lower-case hex"), fromHex);
const decimal = map(matching(/^[1-9]\d{0,18}$/, "a positive decimal number in a string"), BigInt);
const int = map(uint31, (value) => uint(value, 4));
const long = map(uint63, (value) => uint(value, 8));

// In the order of a header's bytes.
const headerFields = object({
  version: map(int32, (value) => uint(value >>> 0, 4)),
  chain: digest,
  epoch: long,
  height: long,
  parent: digest,
  proposer: int,
  timeMillis: long,
  transactionCount: int,
  operationCount: int,
  bodyBytes: int,
  transactionsRoot: digest,
  resultsRoot: digest,
  stateRoot: digest,
  validatorsHash: digest,
  nextValidatorsHash: digest,
});
const header = map(headerFields, (fields) => join(...Object.values(fields)));
const validators = list(object({ key: bytes, power: decimal, leaderWeight: decimal }));
const finalization = map(
  object({
    kind: uint31,
    epoch: uint63,
    view: uint63,
    parentView: uint63,
    block: digest,
    setSize: uint31,
    signers: bytes,
    signatures: list(bytes),
  }),
  ({ kind, epoch, view, parentView, block, setSize, signers, signatures }) => ({
    subject: { kind, round: { epoch, view }, parentView, block: equal(block, ZERO_HASH) ? undefined : block },
    signers: { setSize, bitmap: signers },
    signatures,
  }),
);
const checkpoint = map(object({ header, validators }), ({ header, validators }) => ({ header, set: { validators } }));
const step = map(object({ header, validators, finalization }), ({ header, validators, finalization }) => ({
  header,
  set: { validators },
  certificate: finalization,
}));

const proof = { siblings: list(digest), other: optional(object({ keyHash: digest, valueHash: digest })) };
const part = { kind: text, name: text, value: bytes, ...proof };
const entry = map(
  object({ ...part, present: boolean, value: optional(bytes), parts: optional(list(object(part), 1)) }),
  ({ present, ...claim }) => {
    wellFormed(present === (claim.value !== undefined), "an entry must be present exactly if it has a value");
    return claim;
  },
);
const executed = { kind: text, id: digest, ok: boolean, index: uint31, siblings: list(digest) };
const succeeded = object({ ...executed, results: list(bytes) });
const failed = object({ ...executed, operation: uint31, module: text, code: text, details: bytes });
const unexecuted = object({ kind: text, id: digest, expiryMillis: uint63, entry, gaps: list(object(proof)) });

function claim(json: Json | undefined, path: string) {
  const { kind, ok } = anyObject(json, path);
  if (kind === "transaction") {
    const { id, index, siblings, ...rest } = ok ? succeeded(json, path) : failed(json, path);
    const outcome = "results" in rest ? { results: rest.results } : { failure: rest };
    const result = encode(TransactionResultSchema, { transactionId: id, ...outcome });
    return { case: "execution", value: { result, index, siblings } } as const;
  }
  if (kind === "unexecuted") {
    const { id, expiryMillis, entry, gaps } = unexecuted(json, path);
    return { case: "unexecuted", value: { id, expiry: expiryMillis, entry, gaps } } as const;
  }
  return { case: "entry", value: entry(json, path) } as const;
}

const receipt = object({
  format: oneOf("quorate-receipt-1"),
  claim,
  descent: list(header),
  checkpoint: optional(checkpoint),
  steps: list(step),
  seal: digest,
});

export function jsonToBinary(content: Content): Uint8Array {
  return encode(ReceiptSchema, receipt(parseJson(content, 16 * MIB), "receipt"));
}
