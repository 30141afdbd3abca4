// The options of the client and its methods. All of them are part of the package's API.
import type { Content } from "../bytes.js";
import type { Genesis } from "../genesis.js";
import type { Pin } from "../receipt/verify.js";
import type { BehindPositionError } from "./errors.js";
import type { EntryContent } from "./new-entry.js";
import type { TokenOptions } from "./token.js";

/** How to call the nodes. A token is that of the only node: with several, pass each as `{ url, token }`. */
export interface ClientOptions extends TokenOptions {
  /**
   * The chain of the nodes. Every call names it, and a node of another chain refuses with `CHAIN_MISMATCH` before it does
   * anything. Appends, reads and searches of logs are proven against it, unless a call has `verify: false`.
   * Without it, writes name the chain of the client's latest verified read, if there was one.
   */
  genesis?: Genesis;
  /**
   * Allows tokens for `http://` URLs outside loopback, where they are sent unencrypted. In Node.js, so does the
   * environment variable `QUORATE_CLIENT_TRUSTED_NETWORK=true`.
   */
  trustedNetwork?: boolean;
  /**
   * How long each answer of a node may take, in addition to `waitMillis`; default 30,000. A node that signs a write
   * waits about as long for its finality.
   */
  timeoutMillis?: number;
}

/** Options of every request. */
export interface CallOptions {
  /** Ends the request, which throws the signal's reason. It may still take effect. */
  signal?: AbortSignal;
}

/** Options of requests that wait for a transaction. */
export interface WaitOptions extends CallOptions {
  /** How long the node waits for finality, at most 60,000; default 30,000. */
  waitMillis?: number;
}

/** Options of `Client.getVerified`. */
export interface VerifiedReadOptions extends ReceiptOptions {
  /** How old the proven block may be when the read begins, by this machine's clock; default 300,000. */
  maxAgeMillis?: bigint;
}

/** Options of `Client.receipt`. */
export interface ReceiptOptions extends CallOptions {
  /** The pin with which the receipt will be verified. */
  pin?: Pin;
  /** A block that the node must have, such as that of a write at another node. */
  minHeight?: bigint;
  /** See docs/concepts/consistency.md; default `bounded`. */
  consistency?: "bounded" | "stale" | "linearizable";
}

/** Options of the calls on logs that can be proven. */
export interface VerifyOptions {
  /**
   * Proves every answer, also an empty one, as `Client.getVerified` does. That is the default if the client has a
   * genesis, which then need not be repeated here. Otherwise, or with `false`, the node is trusted.
   */
  verify?: false | ({ genesis?: Genesis } & Pick<VerifiedReadOptions, "pin" | "maxAgeMillis">);
}

/** Options of `Client.appendLog`. */
export interface AppendOptions extends CallOptions, VerifyOptions, Omit<EntryContent, "data"> {
  /** 1 to 256 bytes that make it safe to repeat the call, at any node of the same member. By default the client chooses one. */
  id?: string;
  /** Append only if the entry gets this index. */
  ifIndex?: bigint;
  /** Fail with `TERMS_CHANGED` in `data.code` unless the log's terms have this revision, which `log.get` states. */
  ifRevision?: bigint;
  /** Fail with `NO_SUCH_LOG` in `data.code` instead of creating the log. */
  ifExists?: boolean;
}

/** Options of `Client.appendAll`. */
export interface AppendAllOptions extends Omit<AppendOptions, "id" | "ifIndex" | "entryKey" | "headers"> {
  /** Use only the nodes of this member. Ids belong to a member, so pass that of an `IncompleteAppendError` to resume. */
  member?: string;
}

/** Options of `Client.openProducer`. `verify` also applies to the producer's appends. */
export type OpenProducerOptions = Pick<AppendAllOptions, "member" | "verify" | "signal">;

/** Options of `Client.findInLog`. */
export interface FindOptions extends Pick<ReadLogOptions, "verify" | "minHeight" | "consistency" | "signal"> {
  /** The member that has appended the entry. */
  member: string;
}

/** Options of `Client.readLog`. Pass either `fromIndex` or `after`, or else `entryKey`. */
export interface ReadLogOptions extends Omit<ReceiptOptions, "pin">, VerifyOptions {
  /**
   * Reads only the entries with this key, up to 1,000, from `fromIndex` or else the oldest. **Nothing proves that none is
   * left out.** A wait ends with any new entry.
   */
  entryKey?: Content;
  /** The first index, from 1. */
  fromIndex?: bigint;
  /** The `position` of the last entry that you have processed. Of a bare `INDEX`, nothing is checked. */
  after?: string;
  /**
   * How many entries one request fetches; fewer if they are large. It is at most 8,192 in a verified read, and otherwise
   * at most 1,000. The default is 1,000, and for a follower the maximum.
   */
  limit?: number;
  /** How long the node waits for the first entry, at most 30,000; default 0. */
  waitMillis?: number;
}

/** Options of `Client.followLog`. Pass exactly one of `fromIndex`, `after`, `from` and `last`. */
export interface FollowLogOptions extends Omit<ReadLogOptions, "waitMillis" | "entryKey"> {
  /** Begin with the oldest entry that the log still has, or after the newest one when the loop begins. */
  from?: "oldest" | "now";
  /** Begin with this many of the newest entries, or with all if there are fewer. */
  last?: number;
  /**
   * Called when the follower begins to wait for nodes whose log ends before its position, which `retryMillis` does not
   * limit. Throw to end the loop. The default prints a warning on the console.
   */
  onBehind?: (error: BehindPositionError) => unknown;
  /** How long to keep trying while every node is unreachable or stale; default 60,000. It may be `Infinity`. */
  retryMillis?: number;
}
