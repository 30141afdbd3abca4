// Plain JavaScript, and values that come from JSON, escape the compiler. Without these checks, an argument of the wrong
// type would be signed as other bytes, or would make a genuine receipt look forged.
import { isBytes } from "@noble/hashes/utils.js";

/** The message never shows the value, which may be a secret. */
export function requireType(condition: unknown, what: string, value: unknown, expected: string): asserts condition {
  if (!condition) throw new TypeError(`${what} is ${describe(value)}: pass ${expected}`);
}

export function requireBytes(what: string, value: unknown): asserts value is Uint8Array {
  const hint = typeof value === "string" ? ", and convert hex with fromHex" : "";
  requireType(isBytes(value), what, value, `bytes as a Uint8Array${hint}`);
}

export function requireText(what: string, value: unknown): asserts value is string {
  requireType(typeof value === "string", what, value, "a string");
}

export function requireBigInt(what: string, value: unknown): asserts value is bigint {
  requireType(typeof value === "bigint", what, value, "a bigint");
}

export function requireId(what: string, value: unknown): asserts value is string {
  const isId = typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
  requireType(isId, what, value, "a string of 64 hex digits in lower case");
}

function describe(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  return `of type ${typeof value === "object" ? (value.constructor?.name ?? "Object") : typeof value}`;
}
