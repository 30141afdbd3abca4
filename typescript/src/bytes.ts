import { numberToBytesBE } from "@noble/curves/utils.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, isBytes, utf8ToBytes } from "@noble/hashes/utils.js";

export { bytesToHex as toHex, hexToBytes as fromHex } from "@noble/hashes/utils.js";
export { equalBytes as equal } from "@noble/curves/utils.js";

/** Bytes, or text that stands for its UTF-8. */
export type Content = Uint8Array | string;

export const MIB = 1 << 20;
export const ZERO_HASH: Uint8Array = new Uint8Array(32);

export function bytesOf(content: Content): Uint8Array {
  if (typeof content === "string") return utf8ToBytes(content);
  if (isBytes(content)) return content;
  throw new TypeError(`expected unparsed text or a Uint8Array, but got ${typeof content}: check the arguments`);
}

/** The `|` of encodings.md. */
export function join(...parts: Content[]): Uint8Array {
  return concatBytes(...parts.map(bytesOf));
}

/** The `H` of encodings.md, over the joined parts. */
export function hash(...parts: Content[]): Uint8Array {
  return sha256(join(...parts));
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
