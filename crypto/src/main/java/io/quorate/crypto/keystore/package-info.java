/**
 * Stores secret keys: one file per key, mode 0600, encrypted with a passphrase except on development chains.
 *
 * <p>Invariants: no log line, exception or {@code toString} contains a secret. Files are created atomically. Reading a
 * file takes bounded memory and time, whatever it contains. Every error is a {@link
 * io.quorate.crypto.keystore.KeystoreException} whose message is one line and tells the operator what to do.
 *
 * <p>A file, {@code NAME.json}, is a JSON object. All binary values are hexadecimal digits.
 *
 * <pre>
 *   format       "quorate-key"
 *   version      1
 *   purpose      "node", "consensus", "operator", "instance" or "owner"
 *   scheme       the signature scheme, such as "ed25519"
 *   publicKey    the public key, so that it can be shown without the passphrase
 *   encryption   "scrypt+aes-256-gcm", or "none: for development chains only"
 *   seed         the seed; encrypted, followed by the tag of 16 bytes
 * and only if encrypted:
 *   scrypt       {"n", "r", "p"}: the cost (RFC 7914), within the limits of ScryptCost
 *   salt         32 bytes; scrypt derives the AES key (32 bytes) from the passphrase (UTF-8) and the salt
 *   nonce        12 random bytes
 * </pre>
 *
 * The tag authenticates all other fields, too. A new file takes the salt of its directory's first encrypted key if it
 * has the same passphrase and cost, so that one derivation unlocks the directory.
 *
 * <p>May depend on {@code signature} and {@code hash}.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.crypto.keystore;
