// Fetches receipts, and accepts only those that are genuine and recent.
import type { DescMessage, MessageShape } from "@bufbuild/protobuf";
import { requireType } from "../arguments.js";
import { bytesOf } from "../bytes.js";
import { check, wellFormed } from "../errors.js";
import type { Header } from "../consensus.js";
import { LogSchema, PositionSchema } from "../gen/quorate/log_pb.js";
import type { Genesis } from "../genesis.js";
import { schemeNamed } from "../keys.js";
import type { Operation } from "../operations.js";
import { verifyEntry, verifyTransactionContent } from "../receipt/answers.js";
import { isPrivateLog, type OpenRangeQuery } from "../receipt/range.js";
import { bytes, map, openObject } from "../shape.js";
import { exchange, tryNodes, type Call } from "./failover.js";
import type { Nodes } from "./nodes.js";
import type { ReceiptOptions, VerifiedReadOptions, VerifyOptions } from "./options.js";
import type { Params } from "./params.js";
import { recencyCheck } from "./recency.js";

/**
 * What a receipt is to prove. `policy` is a pin. With `expiryMillis`, it can prove that a transaction never executed.
 * With `content`, it also proves the sender and calls. With `disclose`, it also proves the plain text of a private log.
 */
export type About =
  | { policy: string; request: string }
  | { decision: string }
  | { key: string; table?: string }
  | (OpenRangeQuery & { disclose?: boolean })
  | { tx: string; expiryMillis?: bigint; content?: true };

/** What the proofs of one call rest on. */
export type Trust = { genesis: Genesis } & Pick<VerifiedReadOptions, "pin" | "maxAgeMillis">;

/** Nothing if the call believes the node. It throws before anything is sent if no receipt could be verified. */
export function trustOf(nodes: Nodes, options: VerifyOptions): Trust | undefined {
  const { verify } = options;
  const isMisplaced =
    Reflect.get(options, "genesis") !== undefined && verify === undefined && nodes.genesis === undefined;
  wellFormed(!isMisplaced, "this call would not be verified: pass the genesis to the client, or as verify.genesis");
  if (verify === false || (verify ?? nodes.genesis) === undefined) return undefined;
  const genesis = verify?.genesis ?? nodes.genesis;
  wellFormed(genesis, "verify needs a genesis: pass it to the client, or as verify.genesis");
  requireOwnChain(nodes, genesis);
  genesis.schemes.forEach(schemeNamed);
  return { ...verify, genesis };
}

/** Also makes later writes name this chain. */
export function requireOwnChain(nodes: Nodes, { chainId }: Genesis): void {
  const isOwn = (nodes.genesis?.chainId ?? chainId) === chainId;
  wellFormed(isOwn, "this genesis is of another chain than that of the client: pass the same one to both");
  nodes.verifiedChainId = chainId;
}

export function receiptCall(about: About, { pin, minHeight, consistency, signal }: ReceiptOptions): Call<Uint8Array> {
  const result = map(openObject({ receipt: bytes }), ({ receipt }) => receipt);
  for (const [name, value] of Object.entries(about)) {
    requireType(
      name === "entryKey" || Object(value) !== value,
      name,
      value,
      "text or a number, and bytes as toHex makes them",
    );
  }
  const params = { ...about, ...queryParams(about), from: pin?.height, minHeight, consistency };
  return { method: "chain.receipt", params, result, signal };
}

/** Replaces the key of a query by the parameter that takes any bytes. A node of release 0.7.0 would refuse `disclose`. */
export function queryParams(about: About): Params {
  if (!("log" in about)) return {};
  const { log, entryKey, disclose } = about;
  return {
    entryKey: undefined,
    entryKeyHex: entryKey === undefined ? undefined : bytesOf(entryKey, "entryKey"),
    disclose: isPrivateLog(log) ? disclose : undefined,
  };
}

/** Asks one node after the other. */
export function prove<T extends { block: Header }>(
  nodes: Nodes,
  about: About,
  options: VerifiedReadOptions,
  verify: (receipt: Uint8Array) => T,
  requireRecent = recencyCheck(options.minHeight, options.maxAgeMillis),
): Promise<T> {
  const call = receiptCall(about, options);
  return tryNodes<T>(nodes, { method: call.method, signal: call.signal, isProven: () => false }, async (node) => {
    const proven = verify(await exchange(node, call));
    requireRecent(proven.block);
    return proven;
  });
}

/**
 * Proves that a transaction has succeeded.
 * @param requireCalls - gets its calls with their results, and refuses the receipt if the expected ones are not among them
 */
export async function proveExecution(
  nodes: Nodes,
  txId: string,
  options: Trust & ReceiptOptions,
  requireCalls: (calls: (Operation & { result?: Uint8Array })[]) => void,
  requireRecent: ReturnType<typeof recencyCheck>,
): Promise<void> {
  check("claim", /^[0-9a-f]{64}$/.test(txId), "the node names no transaction");
  const verify = (receipt: Uint8Array) => {
    const proven = verifyTransactionContent(options.genesis, receipt, { id: txId }, options.pin);
    check("claim", proven.status === "succeeded", "the transaction has failed");
    requireCalls(proven.operations.map((operation, i) => ({ ...operation, result: proven.results[i]?.result })));
    return proven;
  };
  await prove(nodes, { tx: txId, content: true }, options, verify, requireRecent);
}

/** Whether version 3 of the module has appended this entry, whose id then has no row that a receipt could show. */
export async function proveInTree(
  nodes: Nodes,
  log: string,
  index: bigint,
  options: Trust & ReceiptOptions,
): Promise<boolean> {
  const { entry } = await proveRow(nodes, { table: "log/logs", key: log }, LogSchema, options);
  return entry?.tree !== undefined && index >= entry.tree.first;
}

/** The index for which a member has used an id, or nothing if it provably has not, outside the log's tree. */
export async function proveIndexOf(
  nodes: Nodes,
  { log, member, id }: Record<"log" | "member" | "id", string>,
  options: Trust & ReceiptOptions,
): Promise<bigint | undefined> {
  const row = { table: "log/ids", key: `${log}/${member}/${id}` };
  return (await proveRow(nodes, row, PositionSchema, options)).entry?.index;
}

export function proveRow<D extends DescMessage>(
  nodes: Nodes,
  row: { table: string; key: string },
  schema: D,
  options: Trust & ReceiptOptions,
): Promise<{ entry?: MessageShape<D> }> {
  return prove(nodes, row, options, (receipt) =>
    verifyEntry(options.genesis, receipt, { ...row, schema }, options.pin),
  );
}
