import { equalBytes, numberToBytesBE } from "@noble/curves/utils.js";
import { bytesToHex, concatBytes, hexToBytes, isBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { requireBytes, requireText, requireType } from "./arguments.js";
import { sha256Of } from "./sha256.js";

/** Bytes, or text that stands for its UTF-8. */
export type Content = Uint8Array | string;

export const MIB = 1 << 20;
export const BASE64_PREFIX = "base64:";
export const ZERO_HASH: Uint8Array = new Uint8Array(32);

/** Bytes as hex digits in lower case. */
export function toHex(bytes: Uint8Array): string {
  requireBytes("the argument of toHex", bytes);
  return bytesToHex(bytes);
}

/** The bytes of hex digits, which have no `0x` before them. */
export function fromHex(hex: string): Uint8Array {
  requireText("the argument of fromHex", hex);
  return hexToBytes(hex);
}

export function equal(a: Uint8Array, b: Uint8Array): boolean {
  return equalBytes(a, b);
}

export function bytesOf(content: Content, what = "the content"): Uint8Array {
  if (typeof content === "string") return utf8ToBytes(content);
  requireType(isBytes(content), what, content, "unparsed text or a Uint8Array");
  return content;
}

/** The `|` of encodings.md. */
export function join(...parts: Content[]): Uint8Array {
  return concatBytes(...parts.map((part) => bytesOf(part)));
}

/** The `H` of encodings.md, over the joined parts. */
export function hash(...parts: Content[]): Uint8Array {
  return sha256Of(parts.map((part) => bytesOf(part)));
}

/** A big-endian integer of `width` bytes. */
export function uint(value: number | bigint, width: number): Uint8Array {
  return numberToBytesBE(value, width);
}

/** The content after its length in `width` bytes. */
export function sized(content: Content, width: number): Uint8Array {
  return join(uint(bytesOf(content).length, width), content);
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
