// Takes the place of sha256.ts in browsers, whose own SHA-256 is asynchronous.
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes } from "@noble/hashes/utils.js";

/** The hash of the parts, one after another. */
export function sha256Of(parts: Uint8Array[]): Uint8Array {
  return sha256(concatBytes(...parts));
}
