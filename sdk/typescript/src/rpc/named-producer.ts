// log.md, Producers.
import { randomBytes } from "@noble/hashes/utils.js";
import { requireText } from "../arguments.js";
import { equal } from "../bytes.js";
import { check, wellFormed } from "../errors.js";
import { ProducerSchema } from "../gen/quorate/log_v3_pb.js";
import { requireLogName } from "../receipt/range.js";
import { openObject, text, uint63 } from "../shape.js";
import { BatchAppender } from "./batch-appender.js";
import { checkOptions } from "./check-options.js";
import { withFailover } from "./failover.js";
import { IncompleteAppendError, outcomesOf, type AppendOutcome } from "./log-append.js";
import { checkNumbered, type Checked, type NumberedEntry } from "./new-entry.js";
import type { Nodes } from "./nodes.js";
import type { AppendAllOptions, OpenProducerOptions } from "./options.js";
import { proveRow, trustOf } from "./proving.js";

type Options = Omit<AppendAllOptions, "member" | "verify">;

/** Appends entries with your numbers. After a restart, open it again, and go on after `lastSequence`. */
export interface NamedProducer {
  /** The member to which it belongs. */
  readonly member: string;
  /** The number of its last entry that is known to be in the log; 0 if there is none. */
  readonly lastSequence: bigint;
  /**
   * Appends like `Client.appendAll`. Calls that overlap take effect in their order, one after another. Once one has
   * thrown an `IncompleteAppendError`, all later ones do, and the producer must be opened again.
   */
  appendAll(entries: Iterable<NumberedEntry>, options?: Options): Promise<AppendOutcome[]>;
}

const result = openObject({ member: text, lastSequence: uint63, height: uint63 });

export async function openProducer(
  nodes: Nodes,
  log: string,
  name: string,
  options: OpenProducerOptions,
): Promise<NamedProducer> {
  requireLogName(log);
  requireText("the producer", name);
  wellFormed(/^[\w.-]{1,256}$/.test(name), "the name of a producer has 1 to 256 of A-Z a-z 0-9 . _ -");
  checkOptions(options);
  const { verify, signal } = options;
  const trust = trustOf(nodes, options);
  const session = randomBytes(16);
  const params = { log, producer: name, session, member: options.member };
  const call = { method: "log.openProducer", params, result, isOncePerMember: true, member: options.member, signal };
  const opened = await withFailover(nodes, call);
  const member = options.member ?? opened.member;
  if (trust) {
    const row = { table: "log/producers", key: `${log}/${member}/${name}` };
    const { entry } = await proveRow(nodes, row, ProducerSchema, { ...trust, minHeight: opened.height, signal });
    check(
      "claim",
      entry && equal(entry.session, session),
      `the producer ${name} has another session: another process may have opened it`,
    );
    check("claim", entry.last === opened.lastSequence, `the node states a false last number of ${name}`);
  }
  const producer = { name, session, member, last: opened.lastSequence };
  let lastGiven = producer.last;
  let hasFailed = false;
  let queue: Promise<unknown> = Promise.resolve();

  async function send(entries: Checked[], options: Options): Promise<AppendOutcome[]> {
    if (hasFailed) {
      const outcomes = entries.map(({ sequence }): AppendOutcome => ({ id: "", sequence, status: "not appended" }));
      const reason = `an append of the producer ${name} has failed: open it again, and go on after its last number`;
      throw new IncompleteAppendError(outcomes, member, reason);
    }
    const appender = new BatchAppender(nodes, log, entries, { ...options, verify }, producer);
    try {
      return await outcomesOf(appender);
    } catch (error) {
      hasFailed = true;
      throw error;
    } finally {
      const count = appender.placed.filter(({ outcome }) => outcome !== "conflict").length;
      producer.last = entries[count - 1]?.sequence ?? producer.last;
    }
  }

  return {
    member,
    get lastSequence() {
      return producer.last;
    },
    async appendAll(given, options = {}) {
      checkOptions(options);
      const entries = checkNumbered(given, lastGiven);
      lastGiven = entries.at(-1)?.sequence ?? lastGiven;
      const sent = queue.then(() => send(entries, options));
      queue = sent.catch(() => {});
      return sent;
    },
  };
}
