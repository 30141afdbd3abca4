// consistency.md, Clients.
import type { JsonObject } from "../json.js";
import { anyObject, openObject, type Shape } from "../shape.js";
import { RequestError, RpcCode, RpcError, TransportError } from "./errors.js";
import { METHOD_KINDS } from "./kinds.js";
import type { Nodes } from "./nodes.js";
import { pause } from "./outage.js";
import { post, readAnswer, writeRequest, type Endpoint } from "./transport.js";

export interface Call<T> {
  method: string;
  params: JsonObject;
  result: Shape<T>;
  /** How long the node may wait before it answers. */
  waitMillis?: number;
  signal?: AbortSignal;
  /** Whether another node might know more, so that the next call should go there. */
  isInconclusive?: (result: T) => boolean;
}

/** A read that a stale node refuses. Every node has it, whatever its applications, and its answer is short. */
const PROBE = { method: "chain.upgrade", params: {}, result: anyObject };

/** The pause before a node that lags is asked again. */
const LAG_PAUSE_MILLIS = 250;

/**
 * Tries each node once, and then those that lag until their timeout has passed. Repeats a call only if that cannot
 * apply a change twice.
 */
export async function withFailover<T>(nodes: Nodes, call: Call<T>): Promise<T> {
  const { method, signal } = call;
  // A method that is not known here is never repeated.
  const kind = METHOD_KINDS.get(method);
  const isRead = kind === "READ" || kind === "QUERY";
  const isRepeatable = isRead || kind === "SUBMIT";
  // A stale node would accept a write and never finalize it, and would report an old head.
  const needsProbe = !isRead || method === "chain.head";
  const candidates = [...nodes.inFailoverOrder()];
  const began = performance.now();
  const failures: RequestError[] = [];
  // A later node's refusal must not hide that an earlier node may have accepted the transaction.
  let ambiguous: RequestError | undefined;

  for (const [attempt, node] of candidates.entries()) {
    if (candidates.indexOf(node) < attempt) await pause(LAG_PAUSE_MILLIS, signal);
    let sent = false;
    try {
      if (needsProbe && node !== candidates.at(-1)) await exchange(node, { ...PROBE, signal });
      sent = true;
      const result = await exchange(node, call);
      nodes.prefer(node);
      if (call.isInconclusive?.(result)) nodes.avoid(node);
      return result;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      if (sent && !isNodeSpecific(error)) throw ambiguous ?? error;
      nodes.avoid(node);
      if (isLagRefusal(error) && performance.now() - began < node.timeoutMillis) {
        candidates.push(node);
        continue;
      }
      if (sent && !isRepeatable) throw error;
      if (sent && !isRead && mayHaveTakenEffect(error)) ambiguous = error;
      failures.push(error);
    }
  }
  throw ambiguous ?? mostHopeful(failures);
}

/** The error to report when every node has failed. It is transient if any node may still recover. */
export function mostHopeful(failures: RequestError[]): RequestError {
  const transient = failures.filter((failure) => failure.transient);
  // What a node says explains more than a lost connection.
  return transient.find((failure) => failure instanceof RpcError) ?? transient[0] ?? failures[0]!;
}

async function exchange<T>(node: Endpoint, { method, params, result, waitMillis = 0, signal }: Call<T>): Promise<T> {
  const timeoutMillis = node.timeoutMillis + waitMillis;
  const answer = await post({ ...node, timeoutMillis }, writeRequest(method, params), signal);
  return readAnswer(answer, openObject({ result })).result;
}

function isNodeSpecific(error: RequestError): boolean {
  if (!(error instanceof RpcError)) return true;
  // A member's storage budget is part of the state, and so the same at all nodes.
  return error.code === RpcCode.INTERNAL_ERROR || (error.transient && error.data.code !== "BUDGET_EXHAUSTED");
}

/** Whether the node is catching up, and has sent nothing. See consistency.md, A node that lags. */
function isLagRefusal(error: RequestError): boolean {
  if (!(error instanceof RpcError && error.data.lagging === true)) return false;
  return error.code === RpcCode.TRANSACTION_REFUSED || error.data.txId === undefined;
}

function mayHaveTakenEffect(error: RequestError): boolean {
  if (error instanceof TransportError) return error.kind !== "denied";
  return !(error instanceof RpcError && error.code === RpcCode.TRANSACTION_REFUSED);
}
