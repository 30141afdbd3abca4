import { base64Decode } from "@bufbuild/protobuf/wire";
import { BASE64_PREFIX, fromHex } from "./bytes.js";
import { wellFormed } from "./errors.js";
import type { Json, JsonObject } from "./json.js";

/** Converts a JSON value, or throws a `FormatError` that names its path. */
export type Shape<T> = (value: Json | undefined, path: string) => T;
type Members<T> = { [K in keyof T]: Shape<T[K]> };

function satisfying<T>(expected: string, test: (value: Json | undefined) => boolean): Shape<T> {
  return (value, path) => {
    wellFormed(test(value), `${path} must be ${expected}`);
    return value as T;
  };
}

export function map<A, B>(shape: Shape<A>, convert: (value: A) => B): Shape<B> {
  return (value, path) => convert(shape(value, path));
}

export function optional<T>(shape: Shape<T>): Shape<T | undefined> {
  return (value, path) => (value === undefined ? undefined : shape(value, path));
}

export function withDefault<T>(shape: Shape<T>, fallback: Json): Shape<T> {
  return (value, path) => shape(value === undefined ? fallback : value, path);
}

export function oneOf<const T extends Json[]>(...choices: T): Shape<T[number]> {
  return satisfying(choices.join(" or "), (value) => choices.some((choice) => choice === value));
}

export function matching(pattern: RegExp, expected: string): Shape<string> {
  return satisfying(expected, (value) => typeof value === "string" && pattern.test(value));
}

export function integer(min: bigint, max: bigint): Shape<bigint> {
  return satisfying(`an integer from ${min} to ${max}`, (n) => typeof n === "bigint" && n >= min && n <= max);
}

export function list<T>(item: Shape<T>, min = 0, max = Infinity): Shape<T[]> {
  return (value, path) => {
    wellFormed(Array.isArray(value), `${path} must be a list`);
    wellFormed(value.length >= min, `${path} must have at least ${min} items`);
    wellFormed(value.length <= max, `${path} must have at most ${max} items`);
    return value.map((element, i) => item(element, `${path}[${i}]`));
  };
}

/** Ignores unknown members. The result has its members in the order of `members`. */
export function openObject<T>(members: Members<T>): Shape<T> {
  return (value, path) => {
    const given = anyObject(value, path);
    const result = {} as T;
    for (const name in members) result[name] = members[name](given[name], `${path}.${name}`);
    return result;
  };
}

/** Like {@link openObject}, but refuses unknown members. */
export function object<T>(members: Members<T>): Shape<T> {
  return (value, path) => {
    const unknown = Object.keys(anyObject(value, path)).find((name) => !Object.hasOwn(members, name));
    wellFormed(unknown === undefined, `${path} has the unknown member ${JSON.stringify(unknown)}`);
    return openObject(members)(value, path);
  };
}

export const anyObject = satisfying<JsonObject>("an object", (v) => typeof v === "object" && !!v && !Array.isArray(v));
export const boolean = oneOf(true, false);
export const text = matching(/^\P{Surrogate}{0,65536}$/u, "Unicode text of at most 65,536 characters");
export const uint63 = integer(0n, 2n ** 63n - 1n);
export const uint31 = map(integer(0n, 2n ** 31n - 1n), Number);
export const int32 = map(integer(-(2n ** 31n), 2n ** 31n - 1n), Number);
const hexBytes = map(matching(/^[0-9a-f]*$/, "lower-case hex"), fromHex);
/** Bytes in an answer of a node (rpc.md, Lean answers). */
export const bytes: Shape<Uint8Array> = (value, path) =>
  typeof value === "string" && value.startsWith(BASE64_PREFIX)
    ? base64Decode(value.slice(BASE64_PREFIX.length))
    : hexBytes(value, path);
export const hex32 = matching(/^[0-9a-f]{64}$/, "64 hex digits in lower case");
export const anyCaseHex = map(matching(/^[0-9a-f]*$/i, "hex"), (hex) => hex.toLowerCase());
