// Keeps the plain text of a private log from a node whose member is no reader (private-logs.md, Clients).
import { isPrivateLog } from "../receipt/range.js";
import { list, openObject, optional, text, type Shape } from "../shape.js";
import { RpcCode, RpcError } from "./errors.js";
import type { Endpoint, Nodes } from "./nodes.js";
import type { Params } from "./params.js";

/** The parameters of the `log.get` that a node must answer as a reader. */
export type Screening = Params & { log: string };

const PASS_MILLIS = 1000;

const result = openObject({ log: openObject({ readers: optional(list(text)) }), member: optional(text) });

type Ask = <T>(call: { method: string; params: Params; result: Shape<T> }) => Promise<T>;

/** Nothing unless these parameters have some plain text of a private log, and the client screens for it. */
export function screeningOf(nodes: Nodes, method: string, params: Params): Screening | undefined {
  const { log, entryKey, entryKeyHex, minHeight, consistency } = params;
  if (typeof log !== "string" || !isPrivateLog(log)) return undefined;
  if (method === "log.append" || method === "log.appendBatch") return { log };
  // A former reader may still search what it could read, at the one node that it has named.
  const isScreened = (entryKey ?? entryKeyHex) !== undefined && nodes.inFailoverOrder().length > 1;
  return isScreened ? { log, minHeight, consistency } : undefined;
}

/** Throws the error that the node would answer, unless its member reads the log. */
export async function screen({ passes }: Endpoint, params: Screening, ask: Ask): Promise<void> {
  for (const [log, expiry] of passes) if (expiry <= performance.now()) passes.delete(log);
  if (passes.has(params.log)) return;
  const { log, member } = await ask({ method: "log.get", params, result });
  if (!log.readers) {
    const remedy = "check its name in quorate log list, or create it with quorate log share";
    throw new RpcError(RpcCode.NOT_FOUND, `there is no private log ${params.log}: ${remedy}`, { code: "NO_SUCH_LOG" });
  }
  if (member === undefined || !log.readers.includes(member)) {
    const remedy = "use a node of your member, or ask the log's owner to add it with quorate log share --readers";
    const problem = `this node's member is not a reader of ${params.log}`;
    throw new RpcError(RpcCode.NO_INSTANCE_KEY, `${problem}: ${remedy}`, { code: "NOT_A_READER" });
  }
  passes.set(params.log, performance.now() + PASS_MILLIS);
}

/** Whether the node cannot encrypt or decrypt a private log at all, which another node may. */
export function isNoReader(error: unknown): boolean {
  if (!(error instanceof RpcError && error.code === RpcCode.NO_INSTANCE_KEY)) return false;
  return error.data.code === "NOT_A_READER" || error.data.code === "NO_READER_KEY";
}
