// Appends that a node signs.
import type { Content } from "../bytes.js";
import { messageOf, QuorateError } from "../errors.js";
import { requireLogName } from "../receipt/range.js";
import { BatchAppender } from "./batch-appender.js";
import { checkOptions } from "./check-options.js";
import { RequestError } from "./errors.js";
import { withMember } from "./failover.js";
import { AppendProof } from "./log-proof.js";
import { appended, type Appended } from "./logs.js";
import { checkContent, checkEntries, contentParams, type Checked, type NewEntry } from "./new-entry.js";
import type { Nodes } from "./nodes.js";
import type { AppendAllOptions, AppendOptions } from "./options.js";
import { randomId } from "./producers.js";
import { trustOf } from "./proving.js";

/**
 * What has become of one entry. It is known to be in the log exactly if there is an `index`, which is proven if the
 * call was verified.
 *
 * - `repeated`: an earlier call or attempt had appended it.
 * - `conflict`: the member has used the id for other content.
 * - `unknown`: it may be in the log, or may still be appended.
 * - `not appended`: this call has not appended it, and will not.
 */
export interface AppendOutcome {
  /** The given id, or the one that the client has chosen. It is empty for the entry of a named producer. */
  id: string;
  /** Only the entry of a named producer has it. */
  sequence?: bigint;
  status: "appended" | "repeated" | "conflict" | "unknown" | "not appended";
  index?: bigint;
  /** It is true if this entry has created the log, which a misspelt name does. */
  created?: boolean;
}

/**
 * `Client.appendAll` has stopped at a conflict, or because of `cause`. To resume, pass the same entries again, or those
 * without an index, together with `member`. Give each the `id` of its outcome, if it had none. After a conflict,
 * first give that entry another id, or leave it out.
 */
export class IncompleteAppendError extends QuorateError {
  override name = "IncompleteAppendError";
  constructor(
    readonly outcomes: AppendOutcome[],
    /** The member that has signed or may have signed, if it is known. */
    readonly member: string | undefined,
    reason: string,
    options?: { cause?: unknown },
  ) {
    const done = outcomes.filter(({ index }) => index !== undefined).length;
    super(`${done} of ${outcomes.length} entries are known to be in the log: ${reason}`, options);
  }
}

export async function appendOne(nodes: Nodes, log: string, data: Content, options: AppendOptions): Promise<Appended> {
  requireLogName(log);
  checkOptions(options);
  const content = checkContent({ data, entryKey: options.entryKey, headers: options.headers });
  if (options.id) return appendWithId(nodes, log, { ...content, id: options.id }, options);
  if (options.ifIndex === undefined) return appendNumbered(nodes, log, content, options);
  // A batch of a node has no ifIndex.
  const id = randomId();
  return withChosenId(() => id, appendWithId(nodes, log, { ...content, id }, options));
}

async function appendWithId(nodes: Nodes, log: string, entry: Checked, options: AppendOptions): Promise<Appended> {
  const { ifIndex, ifRevision, signal } = options;
  const trust = trustOf(nodes, options);
  const proof = trust && new AppendProof(nodes, log, trust, signal);
  const conditions = { ifIndex, ifRevision, ifExists: options.ifExists || undefined };
  const params = { log, ...contentParams(entry), id: entry.id, ...conditions };
  const call = { method: "log.append", params, result: appended, isOncePerMember: true, needsMember: !!proof, signal };
  const { result, member } = await withMember(nodes, call);
  const index =
    "index" in result ? result.index : result.outcome === "conflict" ? result.conflictIndex : result.nextIndex;
  const claimed = { call: { ...entry, ifIndex, ifRevision }, outcome: result.outcome, index };
  await proof?.require([{ ...result, appends: [claimed] }], member);
  return result;
}

function appendNumbered(nodes: Nodes, log: string, entry: Checked, options: AppendOptions): Promise<Appended> {
  const appender = new BatchAppender(nodes, log, [entry], options);
  const sent = appender.run().then((): Appended => {
    const { outcome, index, ...execution } = appender.placed[0]!;
    return outcome === "conflict" ? { outcome, conflictIndex: index, ...execution } : { outcome, index, ...execution };
  });
  return withChosenId(() => appender.nameOf(0).id, sent);
}

async function withChosenId(id: () => string | undefined, sent: Promise<Appended>): Promise<Appended> {
  try {
    return { ...(await sent), id: id() };
  } catch (error) {
    if (error instanceof RequestError) error.id = id();
    throw error;
  }
}

export async function appendAll(
  nodes: Nodes,
  log: string,
  given: Iterable<NewEntry>,
  options: AppendAllOptions,
): Promise<AppendOutcome[]> {
  requireLogName(log);
  checkOptions(options);
  return outcomesOf(new BatchAppender(nodes, log, checkEntries(given), options));
}

/** @throws `IncompleteAppendError` */
export async function outcomesOf(appender: BatchAppender): Promise<AppendOutcome[]> {
  const outcomes = () =>
    appender.entries.map(({ sequence }, i): AppendOutcome => {
      const name = { id: appender.nameOf(i).id ?? "", ...(sequence !== undefined && { sequence }) };
      const placed = appender.placed[i];
      if (!placed) return { ...name, status: i < appender.unknownEnd ? "unknown" : "not appended" };
      const { outcome, index, created } = placed;
      return {
        ...name,
        status: outcome,
        index: outcome === "conflict" ? undefined : index,
        ...(created && { created }),
      };
    });
  try {
    await appender.run();
  } catch (cause) {
    throw new IncompleteAppendError(outcomes(), appender.member, messageOf(cause), { cause });
  }
  const all = outcomes();
  const conflict = all.find(({ status }) => status === "conflict");
  if (!conflict) return all;
  const name = conflict.id ? `id ${JSON.stringify(conflict.id)}` : `number ${conflict.sequence}`;
  throw new IncompleteAppendError(all, appender.member, `the ${name} was used for other data`);
}
