// Takes the place of aes.ts in browsers, whose own AES-GCM is asynchronous.
import { gcm } from "@noble/ciphers/aes.js";

/** Throws unless the ciphertext, which ends with its tag, is authentic. */
export function decrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  associated: Uint8Array,
  ciphertext: Uint8Array,
): Uint8Array {
  return gcm(key, nonce, associated).decrypt(ciphertext);
}
