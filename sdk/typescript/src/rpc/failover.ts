// client-rules.md.
import { ReceiptRefusedError, wellFormed } from "../errors.js";
import type { JsonObject } from "../json.js";
import { anyObject, openObject, optional, text, type Shape } from "../shape.js";
import { RequestError, RpcCode, RpcError, TransportError } from "./errors.js";
import { METHOD_KINDS } from "./kinds.js";
import { blame, type Endpoint, type Nodes } from "./nodes.js";
import { pause } from "./outage.js";
import { refusesBase64, writeParams, type Params } from "./params.js";
import { isNoReader, screen, screeningOf, type Screening } from "./screening.js";
import { newRequestId, post, readAnswer, writeRequest } from "./transport.js";

/** How a request moves between the nodes. */
interface Policy<T> {
  method: string;
  signal?: AbortSignal;
  /** Whether another node might know more, so that the next call should go there. */
  isInconclusive?: (result: T) => boolean;
  /** Whether the chain executes this write at most once for each member, however many of its nodes sign it. */
  isOncePerMember?: boolean;
  /** With `isOncePerMember`, the only member whose nodes may get the write. */
  member?: string;
  /** With `isOncePerMember`, whether to ask for the member even if there is no other node. */
  needsMember?: boolean;
  /** Whether the preferred node has just had a write finalized, and so is not stale. */
  isFresh?: boolean;
  /** What each node must pass before it gets the request. For a `Call`, fixed parameters imply it. */
  screening?: Screening;
  /** Called for each attempt at a write that has failed, and may have taken effect. */
  onAmbiguous?: () => void;
  /** In a verified read, whether an error rests on a receipt. Any other is only one node's word, so the next is asked. */
  isProven?: (error: RequestError) => boolean;
  /** The error to report when every node has failed; default {@link mostHopeful}. */
  choose?: (failures: RequestError[]) => Error;
}

export interface Call<T> extends Policy<T> {
  /** A function is called for each node that gets the request. */
  params: Params | ((node: Endpoint) => Params);
  /** Whether the parameters and the result are the caller's plain JSON, whose bytes are in hex. */
  isPlain?: boolean;
  result: Shape<T>;
  /** How long the node may wait before it answers. */
  waitMillis?: number;
}

/** A read that a stale node refuses. Every node has it, whatever its applications, and its answer is short. */
const PROBE = { method: "chain.upgrade", params: {}, result: anyObject };

const IDENTITY = { method: "system.identity", params: {}, result: openObject({ member: optional(text) }) };

/** The pause before a node that lags is asked again. */
const LAG_PAUSE_MILLIS = 250;

export async function withFailover<T>(nodes: Nodes, call: Call<T>): Promise<T> {
  return (await withMember(nodes, call)).result;
}

/** Like {@link withFailover}, and gives the member of the node that has answered, if that is known. */
export function withMember<T>(nodes: Nodes, call: Call<T>): Promise<{ result: T; member?: string }> {
  // A verified read needs to name no chain, because its receipt shows it.
  const chainId = isReading(call.method) ? undefined : nodes.verifiedChainId;
  const isInconclusive = ({ result }: { result: T }) => call.isInconclusive?.(result) ?? false;
  const screening = typeof call.params === "function" ? call.screening : screeningOf(nodes, call.method, call.params);
  return tryNodes(nodes, { ...call, isInconclusive, screening }, async (node) => {
    return {
      result: await exchange(node, call, node.chainId ?? chainId),
      member: nodes.members.get(node),
    };
  });
}

function isReading(method: string): boolean {
  const kind = METHOD_KINDS.get(method);
  return kind === "READ" || kind === "QUERY";
}

/**
 * Tries each node once, and then those that lag until their timeout has passed. Repeats a call only if that cannot
 * apply a change twice. A node whose receipt `ask` refuses has failed too.
 */
export async function tryNodes<T>(nodes: Nodes, policy: Policy<T>, ask: (node: Endpoint) => Promise<T>): Promise<T> {
  const { method, signal, isProven = () => true, choose = mostHopeful } = policy;
  // A method that is not known here is never repeated.
  const isRead = isReading(method);
  const isRepeatable = isRead || METHOD_KINDS.get(method) === "SUBMIT";
  // A stale node would accept a write and never finalize it, and would report an old head.
  const needsProbe = !isRead || method === "chain.head";
  const candidates = [...nodes.inFailoverOrder()];
  const needsMember =
    policy.isOncePerMember && (candidates.length > 1 || policy.member !== undefined || policy.needsMember);
  const began = performance.now();
  const failures: RequestError[] = [];
  // A later node's refusal must not hide that an earlier node may have accepted the transaction.
  let ambiguous: RequestError | undefined;
  // The member that may have signed the write already. Another one would execute it a second time.
  let signedBy = policy.member;
  let refusal: ReceiptRefusedError | undefined;

  for (const [attempt, node] of candidates.entries()) {
    if (candidates.indexOf(node) < attempt) await pause(LAG_PAUSE_MILLIS, signal);
    let sent = false;
    let member: string | undefined;
    try {
      // The node may be gone by the time that its member matters.
      if (needsMember) member = await memberOf(nodes, node, signal);
      if (signedBy !== undefined && member !== signedBy) continue;
      const isFresh = policy.isFresh && attempt === 0;
      if (needsProbe && !isFresh && node !== candidates.at(-1)) await exchange(node, { ...PROBE, signal });
      if (policy.screening) await screen(node, policy.screening, (call) => exchange(node, { ...call, signal }));
      sent = true;
      const result = await ask(node);
      nodes.prefer(node);
      if (policy.isInconclusive?.(result)) nodes.avoid(node);
      return result;
    } catch (error) {
      if (error instanceof ReceiptRefusedError) {
        refusal ??= blame(error, node);
        nodes.avoid(node);
        continue;
      }
      if (!(error instanceof RequestError)) throw error;
      blame(error, node);
      if (sent && !isNodeSpecific(error) && isProven(error)) throw ambiguous ?? error;
      nodes.avoid(node);
      if (isLagRefusal(error) && performance.now() - began < node.timeoutMillis) {
        candidates.push(node);
        continue;
      }
      if (sent && !isRead && mayHaveTakenEffect(error)) {
        error.outcomeUnknown = true;
        ambiguous = error;
        policy.onAmbiguous?.();
        signedBy = error.signedBy = member;
      }
      if (sent && !isRepeatable && member === undefined) throw error;
      failures.push(error);
    }
  }
  // A node that is only busy or behind may yet give a genuine receipt.
  const isWaitingWorthwhile = failures.some((failure) => failure.transient && !(failure instanceof TransportError));
  if (refusal && !isWaitingWorthwhile) throw refusal;
  wellFormed(ambiguous ?? failures[0], `no node of this client belongs to the member ${signedBy}`);
  throw ambiguous ?? choose(failures);
}

/** Nothing if the node has no member, or does not tell this caller. */
async function memberOf(nodes: Nodes, node: Endpoint, signal?: AbortSignal): Promise<string | undefined> {
  if (!nodes.members.has(node)) {
    try {
      const { member } = await exchange(node, { ...IDENTITY, signal });
      if (member !== undefined) nodes.members.set(node, member);
    } catch (error) {
      if (!(error instanceof RpcError) || isNodeSpecific(error)) throw error;
    }
  }
  return nodes.members.get(node);
}

/** The error to report when every node has failed. It is transient if any node may still recover. */
export function mostHopeful(failures: RequestError[]): RequestError {
  const telling = failures.filter((failure) => !isMisdirected(failure));
  if (telling.length === 0) {
    const first = failures.find((failure) => failure.transient) ?? failures[0]!;
    first.message = failures.map(({ message }) => message).join("; ");
    return first;
  }
  const transient = telling.filter((failure) => failure.transient);
  // What a node says explains more than a lost connection.
  const hopeful = transient.find((failure) => failure instanceof RpcError) ?? transient[0];
  return hopeful ?? telling.find((failure) => !isNoReader(failure)) ?? telling[0]!;
}

/** {@link mostHopeful} gives such an error only if all nodes had one. */
export function isMisdirected(error: unknown): boolean {
  return error instanceof TransportError && error.misdirected;
}

export async function exchange<T>(node: Endpoint, call: Call<T>, chainId = node.chainId): Promise<T> {
  const { method, result, isPlain, waitMillis = 0, signal } = call;
  const params = typeof call.params === "function" ? call.params(node) : call.params;
  const endpoint = { ...node, chainId, lean: !isPlain, timeoutMillis: node.timeoutMillis + waitMillis };

  async function send(json: JsonObject): Promise<T> {
    const id = newRequestId();
    const answer = await post(endpoint, writeRequest(id, method, json), signal);
    return readAnswer(node, answer, id, openObject({ result })).result;
  }

  if (isPlain) return send(params as JsonObject);
  const { json, hasBase64 } = writeParams(params, node.dialect.isHexOnly);
  try {
    return await send(json);
  } catch (error) {
    if (!hasBase64 || !refusesBase64(error)) throw error;
    node.dialect.isHexOnly = true;
    return send(writeParams(params, true).json);
  }
}

function isNodeSpecific(error: RequestError): boolean {
  if (!(error instanceof RpcError)) return true;
  if (error.code === RpcCode.CHAIN_MISMATCH || isNoReader(error)) return true;
  // A member's storage budget and an overload of the chain are the same at all nodes.
  const { code, retryAfterMillis } = error.data;
  const isOfChain = code === "BUDGET_EXHAUSTED" || (code === "MEMPOOL_FULL" && retryAfterMillis !== undefined);
  return error.code === RpcCode.INTERNAL_ERROR || (error.transient && !isOfChain);
}

/** Whether the node is catching up, and has sent nothing. See consistency.md, A node that lags. */
function isLagRefusal(error: RequestError): boolean {
  if (!(error instanceof RpcError && error.data.lagging === true)) return false;
  return error.code === RpcCode.TRANSACTION_REFUSED || error.data.txId === undefined;
}

function mayHaveTakenEffect(error: RequestError): boolean {
  if (error instanceof TransportError) return error.kind !== "denied" && !error.unsent;
  if (!(error instanceof RpcError)) return true;
  if (error.code === RpcCode.TRANSACTION_REFUSED || error.code === RpcCode.CHAIN_MISMATCH) return false;
  const isTurnedAway = error.code === RpcCode.OVERLOADED || error.data.lagging === true || isNoReader(error);
  return !isTurnedAway || error.data.txId !== undefined || error.data.txIds !== undefined;
}
