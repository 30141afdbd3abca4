// The encodings of SSH keys and signatures (encodings.md, SSH keys and signatures). The browser does the cryptography.

const NAMESPACE = "quorate-vote";
const HASH = "sha512";

export const utf8 = (text) => new TextEncoder().encode(text);
export const concat = (...parts) => Uint8Array.from(parts.flatMap((part) => Array.from(part)));
export const fromBase64 = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
const toBase64 = (bytes) => btoa(String.fromCharCode(...bytes));
const uint32 = (number) => [24, 16, 8, 0].map((shift) => (number >>> shift) & 0xff);

/** Texts or bytes, each after its length. */
export function strings(...values) {
  return concat(
    ...values
      .map((value) => (typeof value === "string" ? utf8(value) : value))
      .flatMap((bytes) => [uint32(bytes.length), bytes]),
  );
}

/** The line of a public key with these fields after its type. */
export const keyLine = (type, ...fields) => `${type} ${toBase64(strings(type, ...fields))}`;

export const keyBytes = (line) => fromBase64(line.split(" ")[1]);

/** The fingerprint of the key with this line, as ssh-keygen -l prints it. */
export async function fingerprintOf(line) {
  return `SHA256:${toBase64(new Uint8Array(await crypto.subtle.digest("SHA-256", keyBytes(line)))).replace(/=+$/, "")}`;
}

/** What a key signs for a statement. */
export async function signedData(statement) {
  return concat(
    utf8("SSHSIG"),
    strings(NAMESPACE, "", HASH, new Uint8Array(await crypto.subtle.digest("SHA-512", utf8(statement)))),
  );
}

/** The text form of a signature by the key with this line. */
export function armored(line, signature) {
  const binary = concat(utf8("SSHSIG"), uint32(1), strings(keyBytes(line), NAMESPACE, "", HASH, signature));
  return `-----BEGIN SSH SIGNATURE-----\n${toBase64(binary)}\n-----END SSH SIGNATURE-----\n`;
}
