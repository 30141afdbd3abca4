// Plain JavaScript, and values that come from JSON, escape the compiler. Without these checks, an argument of the wrong
// type would be signed as other bytes, or would make a genuine receipt look forged.
import { isBytes } from "@noble/hashes/utils.js";
import { wellFormed } from "./errors.js";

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

export function requireInteger(what: string, value: unknown, min: number, max: number): asserts value is number {
  requireType(typeof value === "number", what, value, "a number");
  wellFormed(
    Number.isInteger(value) && value >= min && value <= max,
    `${what} must be a whole number from ${min} to ${max}`,
  );
}

export function requireObject(what: string, value: unknown): asserts value is object {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value);
  requireType(isObject && !(value instanceof Promise), what, value, "an object");
}

export function requireIterable(what: string, value: unknown, expected: string): void {
  requireType(typeof value === "object" && value !== null && Symbol.iterator in value, what, value, expected);
}

export function requireId(what: string, value: unknown): asserts value is string {
  const isId = typeof value === "string" && /^[0-9a-f]{64}$/.test(value);
  requireType(isId, what, value, "a string of 64 hex digits in lower case");
}

function describe(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  return `of type ${typeof value === "object" ? (value.constructor?.name ?? "Object") : typeof value}`;
}
