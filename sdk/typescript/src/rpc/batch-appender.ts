// Appends by log.appendBatch (log.md, What a node sends).
import { QuorateError, ReceiptRefusedError } from "../errors.js";
import { idOfNumber } from "../receipt/range.js";
import { answerTo, type BatchAnswer, type Placed } from "./batch-answer.js";
import { BatchSize } from "./batch-size.js";
import { RequestError, RpcCode, RpcError } from "./errors.js";
import { withFailover } from "./failover.js";
import { AppendProof } from "./log-proof.js";
import { contentParams, type Checked, type EntryName } from "./new-entry.js";
import { nameOf, type Endpoint, type Nodes } from "./nodes.js";
import type { AppendAllOptions } from "./options.js";
import type { Params } from "./params.js";
import { randomId, type Producer, type TemporaryProducer } from "./producers.js";
import { trustOf, type Trust } from "./proving.js";
import { screeningOf } from "./screening.js";

/** A call under way, for the entries from `first` to before `end`. */
interface Flight {
  first: number;
  end: number;
  isLarge: boolean;
  proof?: AppendProof;
  answer: Promise<BatchAnswer & { millis: number }>;
  abandon: AbortController;
}

/**
 * Appends one list of entries, once. Those with ids go in one call after another, which keeps their order. Those of a
 * producer go in several at once, because the chain orders them by their numbers.
 */
export class BatchAppender {
  /** The outcomes of the first entries, which are proven if the call is verified. */
  readonly placed: Placed[] = [];
  /** The entries below this place that have no outcome may be in the log, or may still be appended. */
  unknownEnd = 0;
  /** Ids and producers belong to a member, so all calls go to the one that may have signed the first. */
  member?: string;

  readonly #trust?: Trust;
  readonly #size: BatchSize;
  readonly #flights: Flight[] = [];
  #temporary?: TemporaryProducer;
  #hasIds = false;
  #isFresh = false;

  constructor(
    private readonly nodes: Nodes,
    private readonly log: string,
    readonly entries: Checked[],
    private readonly options: AppendAllOptions,
    private readonly named?: Producer,
  ) {
    this.#trust = trustOf(nodes, options);
    this.#size = new BatchSize(log, nodes.timeoutMillis);
    this.member = named?.member ?? options.member;
    // A call has either ids or a producer, so a mixed list would need a call for each change.
    if (entries.some(({ id }) => id !== undefined)) this.#chooseIds();
  }

  /** Returns when all entries are in the log, or after a conflict. */
  async run(): Promise<void> {
    const { entries, placed } = this;
    let hasConflict = false;
    while (placed.length < entries.length && !hasConflict) {
      this.#launchMore();
      const flight = this.#flights.shift()!;
      try {
        hasConflict = await this.#settle(flight);
      } catch (cause) {
        this.#abandonAll();
        this.#recover(flight, cause);
      }
    }
    if (this.#temporary && !hasConflict) {
      const last = this.#temporary.last + BigInt(entries.length);
      this.nodes.producers.giveBack({ ...this.#temporary, last, member: this.member });
    }
  }

  /** The id or number of an entry. That of a temporary producer is final only after the run. */
  nameOf(place: number): EntryName {
    const entry = this.entries[place]!;
    if (this.#hasIds) return { id: entry.id };
    const { name, last } = this.named ?? (this.#temporary ??= this.nodes.producers.take(this.log, ""));
    const sequence = entry.sequence ?? last + BigInt(place + 1);
    return { id: idOfNumber(name, sequence), producer: name, sequence };
  }

  /** The producer whose numbers are sent in place of ids. */
  get #numbering(): Producer | undefined {
    return this.named ?? (this.#temporary?.isRetired ? undefined : this.#temporary);
  }

  /** Whether no entry can be in the log, so that they may still get other names. */
  get #isUntouched(): boolean {
    return this.placed.length === 0 && this.unknownEnd === 0;
  }

  #chooseIds(): void {
    for (const entry of this.entries) entry.id ??= randomId();
    this.#hasIds = true;
    this.#temporary = undefined;
  }

  #launchMore(): void {
    const flights = this.#flights;
    while (flights.length < (this.#numbering ? this.#size.calls : 1)) {
      const first = flights.at(-1)?.end ?? this.placed.length;
      if (first === this.entries.length) return;
      flights.push(this.#launch(first));
    }
  }

  #launch(first: number): Flight {
    const { nodes, log, options } = this;
    const { end, isLarge } = this.#size.take(this.entries, first, !!this.#numbering);
    const proof = this.#trust && new AppendProof(nodes, log, this.#trust, options.signal);
    const abandon = new AbortController();
    const began = performance.now();
    const method = "log.appendBatch";
    const answer = withFailover(nodes, {
      method,
      screening: screeningOf(nodes, method, { log }),
      params: (node) => this.#paramsFor(node, first, end),
      result: answerTo(end - first),
      signal: options.signal ? AbortSignal.any([options.signal, abandon.signal]) : abandon.signal,
      isOncePerMember: true,
      member: this.member,
      isFresh: this.#isFresh,
      onAmbiguous: () => this.#doubt(end),
    }).then((result) => ({ ...result, millis: performance.now() - began }));
    answer.catch(() => {}); // It is awaited only in its turn, or never.
    return { first, end, isLarge, proof, answer, abandon };
  }

  #paramsFor(node: Endpoint, first: number, end: number): Params {
    const { nodes, log, options } = this;
    if (!this.named && !this.#hasIds && this.#isUntouched) {
      // The first call may go to any member, and a producer belongs to one.
      const owner = nodes.members.get(node) ?? nameOf(node);
      if (this.#temporary?.owner !== owner) this.#temporary = nodes.producers.take(log, owner);
    }
    const producer = this.#numbering;
    const previous = producer && (first === 0 ? producer.last : this.nameOf(first - 1).sequence);
    const entries = this.entries
      .slice(first, end)
      .map((entry, i) =>
        Object.assign(
          contentParams(entry),
          producer ? { sequence: entry.sequence } : { id: this.nameOf(first + i).id },
        ),
      );
    const numbering = producer && {
      producer: producer.name,
      previous,
      session: producer.session,
      member: producer.member,
    };
    return { log, entries, ifRevision: options.ifRevision, ifExists: options.ifExists || undefined, ...numbering };
  }

  /** Adds the outcomes of a call, and returns whether one is a conflict. */
  async #settle({ first, end, isLarge, proof, answer }: Flight): Promise<boolean> {
    const { member, transactions, millis } = await answer;
    this.member ??= member;
    const { ifRevision } = this.options;
    let place = first;
    await proof?.require(
      transactions.map((outcomes) => ({
        txId: outcomes[0]!.txId,
        height: outcomes[0]!.height,
        appends: outcomes.map(({ outcome, index }) => {
          return { call: { ...this.entries[place]!, ...this.nameOf(place++), ifRevision }, outcome, index };
        }),
      })),
      this.member,
      this.placed.at(-1)?.index,
    );
    const outcomes = transactions.flat();
    this.placed.push(...outcomes);
    this.#isFresh = true;
    const hasConflict = outcomes.some(({ outcome }) => outcome === "conflict");
    if (this.placed.length === end && !hasConflict) {
      this.#size.answeredInFull(millis);
      return false;
    }
    this.#abandonAll();
    if (this.#numbering) this.#size.halve();
    // The node may have sent a further transaction, and given up waiting for it.
    if (isLarge && !hasConflict) this.#doubt(end);
    return hasConflict;
  }

  /** The later calls wait for entries that may never come. Their transactions take effect if those do. */
  #abandonAll(): void {
    for (const { end, abandon } of this.#flights.splice(0)) {
      abandon.abort();
      this.#doubt(end);
    }
  }

  #doubt(end: number): void {
    this.unknownEnd = Math.max(this.unknownEnd, end);
  }

  /** Throws the cause, unless the entries may pass in another form. */
  #recover({ end, isLarge }: Flight, cause: unknown): void {
    if (cause instanceof RequestError) this.member = cause.signedBy ?? this.member;
    const isRefused = cause instanceof RequestError ? !cause.outcomeUnknown : cause instanceof QuorateError;
    if (!isRefused) this.#doubt(end);
    this.#isFresh = false;
    if (cause instanceof RpcError && this.#giveUpProducer(cause)) return;
    // The size may be the reason: the link may be slow, or a node or proxy may have a lower limit.
    // But a repetition would hide a wrong order, which is not checked for repeated entries.
    const mayPass = isLarge && cause instanceof RequestError && !(cause.cause instanceof ReceiptRefusedError);
    if (!mayPass) throw cause;
    this.#size.reset();
  }

  /** Goes on with ids if the error is about the temporary producer, and returns whether it is. */
  #giveUpProducer({ code, data }: RpcError): boolean {
    if (!this.#temporary) return false;
    // The chain would refuse the ids of such a producer too. Behind one URL may be the nodes of several members.
    if (this.#isUntouched && ["PRODUCER_EXPIRED", "TOO_MANY_PRODUCERS", "OTHER_MEMBER"].includes(data.code as string)) {
      this.#chooseIds();
      return true;
    }
    // The node or the chain is too old, or another process has repeated an entry by its id.
    const isRefusal =
      code === RpcCode.INVALID_PARAMS || data.code === "OLD_LOG_MODULE" || data.code === "PRODUCER_FENCED";
    if (!isRefusal || this.#temporary.isRetired) return false;
    this.#temporary.isRetired = true;
    this.nodes.producers.pause();
    return true;
  }
}
