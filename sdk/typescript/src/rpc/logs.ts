// What a node answers about logs.
import { bytesOf, fromHex } from "../bytes.js";
import type { JsonObject } from "../json.js";
import { positionText } from "../position.js";
import { answers, sealedEntry, type LogEntry, type LogRange, type OpenRangeQuery } from "../receipt/range.js";
import {
  anyObject,
  boolean,
  bytes,
  hex32,
  list,
  map,
  oneOf,
  openObject,
  optional,
  text,
  uint31,
  uint63,
  withDefault,
  type Shape,
} from "../shape.js";
import { RpcError, TransportError } from "./errors.js";

/**
 * What a node says of an append, which the block `height` executed. The data is in the log exactly if there is an `index`.
 *
 * - `repeated`: an earlier call appended this id and data. If the node has needed no transaction, `txId` is all zeros.
 * - `conflict`: the entry `conflictIndex` has this id and other data.
 * - `unmet`: the entry would have had the index `nextIndex`, and not `ifIndex`.
 *
 * `created` is true if the append has created the log, which a misspelt name does. `id` is the one that the client has
 * chosen, if the call had none.
 */
export type Appended = { height: bigint; txId: string; created?: boolean; id?: string } & (
  | { outcome: "appended" | "repeated"; index: bigint }
  | { outcome: "conflict"; conflictIndex: bigint }
  | { outcome: "unmet"; nextIndex: bigint }
);

const execution = openObject({
  outcome: oneOf("appended", "repeated", "conflict", "unmet"),
  height: uint63,
  txId: text,
  created: optional(boolean),
});

export const appended: Shape<Appended> = (json, path) => {
  const { outcome, ...rest } = execution(json, path);
  if (outcome === "conflict") return { outcome, ...rest, ...openObject({ conflictIndex: uint63 })(json, path) };
  if (outcome === "unmet") return { outcome, ...rest, ...openObject({ nextIndex: uint63 })(json, path) };
  return { outcome, ...rest, ...openObject({ index: uint63 })(json, path) };
};

/** What a node says about a log (log.md, Terms). Nothing proves it. */
export interface LogTerms {
  oldest: bigint;
  newest: bigint;
  /** The members that may append. */
  members: string[];
  /** For how long nobody may delete a new entry. */
  retentionMillis?: bigint;
  /** Whether the chain deletes entries after that time. */
  expire: boolean;
  /** For the option `ifRevision`. Only an own log that was shared has one. */
  revision?: bigint;
  /** A time until which earlier terms keep new entries too. */
  keptUntilMillis?: bigint;
  /** The members that may read new entries. Only a private log has them. */
  readers?: string[];
  /** The chain's version of the module `log`. A node of release 0.7.0 does not state it. */
  moduleVersion?: number;
}

export const logTerms: Shape<LogTerms> = map(
  openObject({
    log: openObject({
      oldest: uint63,
      newest: uint63,
      members: list(text),
      retentionMillis: optional(uint63),
      expire: withDefault(boolean, false),
      revision: optional(uint63),
      keptUntilMillis: optional(uint63),
      readers: optional(list(text)),
    }),
    moduleVersion: optional(uint31),
  }),
  ({ log, moduleVersion }) => ({ ...log, moduleVersion }),
);

const runningHash = map(hex32, fromHex);

/** A lean answer has bytes as text in `NAME` if they are UTF-8, and otherwise in `NAMEHex`. */
function textOrBytes(name: string): Shape<Uint8Array> {
  return (json, path) => {
    const { [name]: given, [`${name}Hex`]: hex } = anyObject(json, path);
    return hex === undefined ? bytesOf(text(given, `${path}.${name}`)) : bytes(hex, `${path}.${name}Hex`);
  };
}

const [dataOf, keyOf, valueOf] = [textOrBytes("data"), textOrBytes("entryKey"), textOrBytes("value")];

const header: Shape<{ name: string; value: Uint8Array }> = (json, path) => ({
  ...openObject({ name: text })(json, path),
  value: valueOf(json, path),
});

const entryHead = openObject({
  index: uint63,
  headers: optional(list(header)),
  producer: optional(text),
  sequence: optional(uint63),
  id: optional(text),
  member: text,
  key: bytes,
  height: uint63,
  timeMillis: uint63,
  hash: runningHash,
  sealed: optional(boolean),
});

const entry: Shape<Omit<LogEntry, "position" | "sealed"> & { sealed?: boolean }> = (json, path) => {
  const given = anyObject(json, path);
  const hasKey = "entryKey" in given || "entryKeyHex" in given;
  return { ...entryHead(json, path), data: dataOf(json, path), entryKey: hasKey ? keyOf(json, path) : undefined };
};

const page = openObject({
  log: text,
  oldest: uint63,
  newest: uint63,
  entries: list(entry),
  previousHash: optional(runningHash),
  asOf: openObject({ chainId: hex32 }),
});

/** The result of `log.read`. A node that sends other entries counts as failed, so that the next one is asked. */
export function rangeFor(query: OpenRangeQuery): Shape<LogRange> {
  return map(page, ({ asOf: { chainId }, entries, ...rest }) => {
    const positioned = entries.map(({ sealed, ...each }) => {
      const read = { ...each, position: positionText({ ...each, chainId }) };
      return sealed ? sealedEntry(read) : read;
    });
    const range = { ...rest, entries: positioned, chainId };
    if (answers(range, query)) return range;
    throw new TransportError("malformed", "the node's entries do not match the request: use another node");
  });
}

/** The chain of the node that has refused a read, if it names it. */
export function chainOfError(error: unknown): string | undefined {
  if (!(error instanceof RpcError)) return undefined;
  const chainId = error.data.chainId ?? (error.data.asOf as JsonObject | null | undefined)?.chainId;
  return typeof chainId === "string" ? chainId : undefined;
}
