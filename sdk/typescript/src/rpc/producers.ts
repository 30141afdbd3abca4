// log.md, Producers.
import { base64Encode } from "@bufbuild/protobuf/wire";
import { randomBytes } from "@noble/hashes/utils.js";

/** A producer of one log and member. Only one append uses it at a time. */
export interface Producer {
  readonly name: string;
  /** Only a named producer has one. */
  readonly session?: Uint8Array;
  member?: string;
  /** Its last number before the append that uses it. */
  last: bigint;
  /** Whether its entries go under their ids. */
  isRetired?: boolean;
}

export interface TemporaryProducer extends Producer {
  readonly log: string;
  /** Its member or, if that is not known, the node that signs for it. */
  readonly owner: string;
  readonly usableUntil: number;
}

const HOUR_MILLIS = 3_600_000;
const PAUSE_MILLIS = 10_000;
const MAX_IDLE = 1024;

const randomText = (bytes: number) => base64Encode(randomBytes(bytes), "url");

export const randomId = (): string => randomText(18);

/** The idle temporary producers of a client. Appends that run at once have one each, and so never wait for another. */
export class ProducerPool {
  readonly #idle: TemporaryProducer[] = [];
  #pausedUntil = 0;

  take(log: string, owner: string): TemporaryProducer {
    const now = Date.now();
    const isRetired = now < this.#pausedUntil;
    for (let i = this.#idle.length - 1; i >= 0 && !isRetired; i--) {
      const producer = this.#idle[i]!;
      if (producer.log !== log || producer.owner !== owner) continue;
      this.#idle.splice(i, 1);
      if (now < producer.usableUntil) return producer;
    }
    const name = `auto:${Math.floor((now + 12 * HOUR_MILLIS) / 1000)}:${randomText(12)}`;
    return { name, log, owner, last: 0n, isRetired, usableUntil: now + HOUR_MILLIS };
  }

  /** Only a producer all of whose numbers are in the log may come back, so none ever leaves a gap. */
  giveBack(producer: TemporaryProducer): void {
    if (!producer.isRetired && this.#idle.push(producer) > MAX_IDLE) this.#idle.shift();
  }

  /** After a node or the chain has refused a producer, the next ones are retired from the start. */
  pause(): void {
    this.#pausedUntil = Date.now() + PAUSE_MILLIS;
  }
}
