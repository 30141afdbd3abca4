// One page of a log, which must continue a position (log.md, Positions).
import { requireInteger } from "../arguments.js";
import { equal } from "../bytes.js";
import type { Header } from "../consensus.js";
import { check, HistoryChangedError, otherChain, ReceiptRefusedError } from "../errors.js";
import type { LogPosition } from "../position.js";
import { verifyLog } from "../receipt/answers.js";
import { requireRangeQuery, type LogRange, type OpenRangeQuery } from "../receipt/range.js";
import { OTHER_CHAIN } from "../receipt/verify.js";
import { BehindPositionError, RequestError, RpcError, TransportError, TrimmedError } from "./errors.js";
import { exchange, mostHopeful, tryNodes } from "./failover.js";
import { chainOfError, rangeFor } from "./logs.js";
import type { Endpoint, Nodes } from "./nodes.js";
import type { ReadLogOptions } from "./options.js";
import { queryParams, receiptCall, trustOf, type Trust } from "./proving.js";
import { recencyCheck } from "./recency.js";
import { screeningOf } from "./screening.js";

type Options = Omit<ReadLogOptions, "fromIndex" | "after"> & {
  /** False if the caller needs no plain text of a private log. */
  disclose?: boolean;
};
type Query = OpenRangeQuery & { disclose: boolean };
type Page = LogRange & { block?: Header };

/** A node is not on the chain of the genesis file. Nothing proves that, so the other nodes are asked. */
class ForeignNodeError extends RequestError {
  readonly transient = false;
}

/** The most that `log.read` gives. */
export const MAX_READ_ENTRIES = 1000;

/** A read from here has no entries, and so only states or proves the bounds of the log. */
export const BEYOND_THE_END = { index: 2n ** 52n };

/** @param after - nothing, to begin with the oldest entry that the log has when the request arrives */
export async function readPage(nodes: Nodes, log: string, after: LogPosition | undefined, options: Options) {
  const { limit = MAX_READ_ENTRIES, waitMillis = 0, entryKey, minHeight, consistency, signal } = options;
  const { disclose = after !== BEYOND_THE_END } = options;
  const verify = trustOf(nodes, options);
  const query = { log, fromIndex: after && after.index + 1n, limit, entryKey, disclose };
  requireRangeQuery(query);
  requireInteger("waitMillis", waitMillis, 0, 30_000);
  if (verify) requireChain(after, verify.genesis.chainId, "the genesis file");
  else requireInteger("the limit of an unverified read", limit, 1, MAX_READ_ENTRIES);
  if (entryKey !== undefined) requireInteger("the limit of a read by key", limit, 1, MAX_READ_ENTRIES);
  const read = verify === undefined ? believing(query, after, options) : verifying(query, verify, options);
  const isProven = verify && isTrimmed;
  const method = "log.read";
  const screening = screeningOf(nodes, method, { log, entryKey, minHeight, consistency });
  try {
    return await tryNodes(nodes, { method, signal, screening, isProven, choose: mostTelling }, async (node) => {
      const page = await read(node);
      if (after) requireContinuation(after, page, node);
      return page;
    });
  } catch (error) {
    throw isTrimmed(error) && typeof error.data.oldest === "bigint"
      ? new TrimmedError(error, error.data.oldest)
      : error;
  }
}

function isTrimmed(error: unknown): error is RpcError {
  return error instanceof RpcError && error.data.code === "TRIMMED";
}

function believing(query: Query, after: LogPosition | undefined, options: Options) {
  return async (node: Endpoint): Promise<Page> => {
    try {
      const page = await callRead(node, query, options);
      requireChain(after, page.chainId, node.url.host);
      return page;
    } catch (error) {
      // What another chain has trimmed or not yet reached says nothing about the position.
      requireChain(after, chainOfError(error), node.url.host);
      throw error;
    }
  };
}

function verifying(query: Query, verify: Trust, options: Options) {
  const { genesis, pin, maxAgeMillis } = verify;
  const { waitMillis = 0, minHeight } = options;
  const requireRecent = recencyCheck(minHeight, maxAgeMillis);
  // A node must decrypt to select by key.
  const withoutText = { ...query, entryKey: undefined, disclose: false };

  async function prove(node: Endpoint, wanted: Query): Promise<Page> {
    const page = verifyLog(genesis, await exchange(node, receiptCall(wanted, { ...options, pin })), wanted, pin);
    requireRecent(page.block);
    return page;
  }

  /** A reader may go on at the oldest index, so a false one would make it skip entries. */
  async function provenDeletion(node: Endpoint, { code, data }: RpcError): Promise<RpcError> {
    const bounds = await prove(node, { ...withoutText, fromIndex: BEYOND_THE_END.index }).catch((error: unknown) => {
      if (!isTrimmed(error)) throw error;
    });
    const isDeleted = bounds && query.fromIndex !== undefined && query.fromIndex < bounds.oldest;
    check("claim", isDeleted, "the node says that an entry was deleted, but does not prove it: ask another node");
    const problem = `entry ${query.fromIndex} was trimmed: the log now begins at index ${bounds.oldest}`;
    return new RpcError(code, problem, { ...data, oldest: bounds.oldest });
  }

  return async (node: Endpoint): Promise<Page> => {
    try {
      // The answer only ends the wait. A node that hides an entry here must still prove where the log ends.
      if (waitMillis !== 0) await callRead(node, { ...withoutText, limit: 1 }, options);
      return await prove(node, query);
    } catch (error) {
      const isForeign =
        error instanceof ReceiptRefusedError
          ? error.check === "chain" && error.reason === OTHER_CHAIN
          : (chainOfError(error) ?? genesis.chainId) !== genesis.chainId;
      if (isForeign) throw new ForeignNodeError(otherChain(node.url.host, genesis.chainId), { cause: error });
      throw isTrimmed(error) ? await provenDeletion(node, error) : error;
    }
  };
}

function callRead(node: Endpoint, query: Query, options: Options): Promise<LogRange> {
  const { waitMillis = 0, minHeight, consistency, signal } = options;
  const params = { log: query.log, from: query.fromIndex, limit: query.limit, waitMillis, minHeight, consistency };
  const result = rangeFor(query);
  return exchange(node, {
    method: "log.read",
    params: { ...params, ...queryParams(query) },
    result,
    waitMillis,
    signal,
  });
}

function requireChain(after: LogPosition | undefined, found: string | undefined, source: string): void {
  const chainId = after?.chainId;
  if (chainId && found && found !== chainId) throw new HistoryChangedError(otherChain(source, chainId));
}

function requireContinuation({ index, hash }: LogPosition, page: LogRange, { url }: Endpoint): void {
  if (!hash) return;
  if (page.newest < index) {
    const problem = `${page.log} ends at index ${page.newest} on ${url.host}, before the position ${index}`;
    throw new BehindPositionError(`${problem}: the node may lag, so wait or use another`, page.newest);
  }
  if (page.previousHash && !equal(page.previousHash, hash)) {
    throw new HistoryChangedError(
      `up to index ${index}, ${page.log} has other entries than those that were read: check that the position is of ` +
        "this log, or read the log again and compare it with what you have processed",
    );
  }
}

function mostTelling(failures: RequestError[]): Error {
  const answered = failures.filter(
    (failure) => !(failure instanceof TransportError && (failure.transient || failure.misdirected)),
  );
  const [first] = answered;
  if (first && answered.every((failure) => failure instanceof ForeignNodeError)) {
    return new HistoryChangedError(first.message, { cause: first.cause });
  }
  const others = failures.filter((failure) => !(failure instanceof ForeignNodeError));
  return others.find((failure) => failure instanceof BehindPositionError) ?? mostHopeful(others);
}
