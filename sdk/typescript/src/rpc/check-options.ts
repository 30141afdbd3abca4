// The types and ranges of options. An option means the same in every call that has it.
import { requireBigInt, requireInteger, requireObject, requireText, requireType } from "../arguments.js";
import { bytesOf } from "../bytes.js";
import { wellFormed } from "../errors.js";
import { requireGenesis } from "../genesis.js";
import { MAX_RECEIPT_ENTRIES, requireEntryKey } from "../receipt/range.js";
import { requirePin } from "../receipt/verify.js";
import { MAX_ID_BYTES } from "./new-entry.js";
import { requireToken } from "./token.js";

type Check = (name: string, value: never) => void;

const atLeast = (min: bigint) => (name: string, value: unknown) => {
  requireBigInt(name, value);
  wellFormed(value >= min && value < 2n ** 63n, `${name} must be at least ${min}, and below 2^63`);
};

const ofType = (type: "boolean" | "function" | "number") => (name: string, value: unknown) =>
  requireType(typeof value === type, name, value, `a ${type}`);

const within = (min: number, max: number) => (name: string, value: number) => {
  ofType("number")(name, value);
  wellFormed(
    value >= min && value <= max,
    `${name} must be at least ${min}${max < Infinity ? `, and at most ${max}` : ""}`,
  );
};

const oneOf =
  (...choices: string[]) =>
  (name: string, value: string) =>
    wellFormed(choices.includes(value), `${name} must be ${choices.map((choice) => `"${choice}"`).join(" or ")}`);

const CHECKS: Record<string, Check> = {
  bufferSize: within(1, Infinity),
  consistency: oneOf("bounded", "stale", "linearizable"),
  entryKey: requireEntryKey,
  from: oneOf("oldest", "now"),
  fromHeight: atLeast(0n),
  fromIndex: atLeast(1n),
  genesis: (_, genesis) => requireGenesis(genesis),
  id(name, id: string) {
    requireText(name, id);
    wellFormed(bytesOf(id).length <= MAX_ID_BYTES, `id must have at most ${MAX_ID_BYTES} bytes`);
  },
  ifExists: ofType("boolean"),
  ifIndex: atLeast(1n),
  ifRevision: atLeast(1n),
  last: (name, last) => requireInteger(name, last, 0, Number.MAX_SAFE_INTEGER),
  limit: (name, limit) => requireInteger(name, limit, 1, MAX_RECEIPT_ENTRIES),
  maxAgeMillis: requireBigInt,
  member(name, member: string) {
    requireText(name, member);
    wellFormed(/^[\w.-]{1,64}$/.test(member), "member must be a name of 1 to 64 of A-Z a-z 0-9 . _ -");
  },
  minHeight: atLeast(0n),
  onBehind: ofType("function"),
  onProgress: ofType("function"),
  pin: (_, pin) => requirePin(pin),
  retryMillis: within(0, Infinity),
  signal: (name, signal: AbortSignal) =>
    requireType(typeof signal?.throwIfAborted === "function", name, signal, "an AbortSignal"),
  // A longer timer would fire at once.
  timeoutMillis: within(1, 2_000_000_000),
  token: requireToken,
  tokenFile: requireText,
  trustedNetwork: ofType("boolean"),
  verify: (name, verify: object | false) => verify === false || checkOptions(verify, name),
  waitMillis: (name, millis) => requireInteger(name, millis, 0, 60_000),
};

const stemOf = (name: string) => name.toLowerCase().replace(/[_-]|(millis|ms)$/g, "");

/** Other members are allowed, except for one such as `if_index` or `timeout`, whose author expects it to work. */
export function checkOptions(options: object, what = "the argument with the options"): void {
  requireObject(what, options);
  for (const [name, value] of Object.entries(options)) {
    const meant = Object.keys(CHECKS).find((known) => stemOf(known) === stemOf(name));
    if (meant === undefined || value === undefined) continue;
    if (meant !== name) throw new TypeError(`there is no option ${name}: pass ${meant}`);
    CHECKS[name]!(name, value as never);
  }
}
