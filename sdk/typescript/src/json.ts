import { printParseErrorCode, visit } from "jsonc-parser";
import { requireType } from "./arguments.js";
import { bytesOf, type Content } from "./bytes.js";
import { FormatError, wellFormed } from "./errors.js";

/** JSON in which every integer is a `bigint`, because weights and stakes exceed 2^53. */
export type Json = null | boolean | number | bigint | string | Json[] | JsonObject;

/** An object of {@link Json} values. */
export type JsonObject = { [member: string]: Json | undefined };

const MAX_DEPTH = 128;
/** Bounds the memory that hostile input takes. */
const MAX_TOKENS = 2 ** 20;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Unlike `JSON.parse`, keeps integers exact and refuses repeated members. */
export function parseJson(content: Content, maxBytes: number): Json {
  wellFormed(bytesOf(content).length <= maxBytes, `it has more than ${maxBytes} bytes`);
  const text = typeof content === "string" ? content : utf8.decode(content);
  const document: Json[] = [];
  const open: (Json[] | JsonObject)[] = [];
  let member = "";
  let tokens = 0;

  function add(value: Json): void {
    const parent = open.at(-1) ?? document;
    tokens += (value !== null && typeof value === "object" ? 2 : 1) + (Array.isArray(parent) ? 0 : 1);
    wellFormed(tokens <= MAX_TOKENS, "it has too many values");
    if (Array.isArray(parent)) {
      parent.push(value);
    } else {
      wellFormed(!Object.hasOwn(parent, member), `the member ${JSON.stringify(member)} is repeated`);
      // An assignment would treat "__proto__" specially.
      if (member !== "__proto__") parent[member] = value;
      else Object.defineProperty(parent, member, { value, enumerable: true, writable: true, configurable: true });
    }
  }

  function begin(container: Json[] | JsonObject): void {
    wellFormed(open.length < MAX_DEPTH, "it is nested too deeply");
    add(container);
    open.push(container);
  }

  visit(
    text,
    {
      onObjectBegin: () => begin({}),
      onArrayBegin: () => begin([]),
      onObjectEnd: () => open.pop(),
      onArrayEnd: () => open.pop(),
      onObjectProperty: (name) => (member = name),
      onLiteralValue(value: Json, offset, length) {
        const source = text.slice(offset, offset + length);
        add(/^-?\d{1,20}$/.test(source) ? BigInt(source) : value);
      },
      onError(code, offset) {
        throw new FormatError(`invalid JSON at offset ${offset}: ${printParseErrorCode(code)}`);
      },
    },
    { disallowComments: true },
  );
  return document[0]!;
}

/** Like `JSON.stringify`, but writes a `bigint` as a number. */
export function stringifyJson(value: Json): string {
  if (typeof value === "bigint") return value.toString();
  const isBinary = ArrayBuffer.isView(value) || value instanceof ArrayBuffer;
  requireType(!isBinary, "a JSON value", value, "bytes as a string, which toHex makes");
  requireType(typeof value !== "symbol" && typeof value !== "function", "a JSON value", value, "data");
  if (Array.isArray(value)) return `[${value.map(stringifyJson).join(",")}]`;
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  const members = Object.entries(value).flatMap(([name, member]) =>
    member === undefined ? [] : `${JSON.stringify(name)}:${stringifyJson(member)}`,
  );
  return `{${members.join(",")}}`;
}
