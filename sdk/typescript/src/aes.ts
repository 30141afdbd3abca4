// AES-256-GCM in Node.js. The browser build has aes-browser.ts instead.
import { createDecipheriv } from "node:crypto";

const TAG_BYTES = 16;

/** Throws unless the ciphertext, which ends with its tag, is authentic. */
export function decrypt(
  key: Uint8Array,
  nonce: Uint8Array,
  associated: Uint8Array,
  ciphertext: Uint8Array,
): Uint8Array {
  const cipher = createDecipheriv("aes-256-gcm", key, nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(associated).setAuthTag(ciphertext.subarray(-TAG_BYTES));
  const plain = new Uint8Array(cipher.update(ciphertext.subarray(0, -TAG_BYTES)));
  cipher.final();
  return plain;
}
