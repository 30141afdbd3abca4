// The entry that a member has appended with an id.
import { requireText } from "../arguments.js";
import { check } from "../errors.js";
import { requireLogName } from "../receipt/range.js";
import { openObject, optional, uint63 } from "../shape.js";
import { checkOptions } from "./check-options.js";
import { TrimmedError } from "./errors.js";
import { withFailover } from "./failover.js";
import { readPage } from "./log-read.js";
import { haveSameName } from "./new-entry.js";
import type { Nodes } from "./nodes.js";
import type { FindOptions } from "./options.js";
import { proveIndexOf, proveInTree, trustOf } from "./proving.js";

const result = openObject({ index: optional(uint63) });

export async function findInLog(
  nodes: Nodes,
  log: string,
  id: string,
  options: FindOptions,
): Promise<bigint | undefined> {
  checkOptions(options);
  const { member, minHeight, consistency, signal } = options;
  requireLogName(log);
  requireText("the id", id);
  requireText("the member", member);
  const trust = trustOf(nodes, options);
  const proving = trust && { ...trust, minHeight, consistency, signal };
  const inTable = proving && (await proveIndexOf(nodes, { log, member, id }, proving));
  if (inTable !== undefined) return inTable;
  const params = { log, id, member, minHeight, consistency };
  const { index } = await withFailover(nodes, { method: "log.find", params, result, signal });
  if (!proving || index === undefined) return index;
  if (!(await proveInTree(nodes, log, index, proving))) return undefined;
  // Only the entry itself proves an id in the log's tree.
  try {
    const reading = { limit: 1, disclose: false, verify: trust, minHeight, consistency, signal };
    const [entry] = (await readPage(nodes, log, { index: index - 1n }, reading)).entries;
    const hasId = entry?.member === member && haveSameName(entry, { id });
    check("claim", hasId, `entry ${index} of ${log} lacks the id that the node has found there: ask another node`);
  } catch (error) {
    if (!(error instanceof TrimmedError)) throw error;
  }
  return index;
}
