// Proves what a node says when it has opened a named producer (log.md, Producers).
import { equal } from "../bytes.js";
import { check } from "../errors.js";
import { CallSchema, ProducerSchema, ResultSchema } from "../gen/quorate/log_v3_pb.js";
import { tryDecode, tryDecodeCanonical } from "../protobuf.js";
import { RpcCode, RpcError } from "./errors.js";
import type { Nodes } from "./nodes.js";
import type { ReceiptOptions } from "./options.js";
import { proveExecution, proveRow, type Trust } from "./proving.js";

export interface OpenedProducer {
  log: string;
  name: string;
  session: Uint8Array;
  member: string;
  lastSequence: bigint;
  txId: string;
}

/** A token for logs may not read the producer's row. The transaction shows the last number too, but not the member. */
export async function proveOpened(
  nodes: Nodes,
  opened: OpenedProducer,
  options: Trust & ReceiptOptions,
): Promise<void> {
  const last = await lastInRow(nodes, opened, options).catch((error: unknown) => {
    if (!(error instanceof RpcError && error.code === RpcCode.PERMISSION_DENIED)) throw error;
    return lastInTransaction(nodes, opened, options);
  });
  check("claim", last === opened.lastSequence, `the node states a false last number of ${opened.name}`);
}

async function lastInRow(nodes: Nodes, opened: OpenedProducer, options: Trust & ReceiptOptions): Promise<bigint> {
  const { log, member, name, session } = opened;
  const row = { table: "log/producers", key: `${log}/${member}/${name}` };
  const { entry } = await proveRow(nodes, row, ProducerSchema, options);
  check(
    "claim",
    entry && equal(entry.session, session),
    `the producer ${name} has another session: another process may have opened it`,
  );
  return entry.last;
}

function lastInTransaction(nodes: Nodes, opened: OpenedProducer, options: Trust & ReceiptOptions): Promise<bigint> {
  return proveExecution(nodes, opened.txId, options, (calls) => {
    const own = calls.find(({ module, call }) => {
      const kind = module === "log" ? tryDecodeCanonical(CallSchema, call)?.kind : undefined;
      if (kind?.case !== "openProducer") return false;
      const { log, producer, session } = kind.value;
      return log === opened.log && producer === opened.name && equal(session, opened.session);
    });
    const result = tryDecode(ResultSchema, own?.result)?.kind;
    check("claim", result?.case === "opened", `the transaction has not opened the producer ${opened.name}`);
    return result.value;
  });
}
