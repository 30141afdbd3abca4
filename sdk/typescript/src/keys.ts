// encodings.md, Keys and signatures.
import { ed25519 } from "@noble/curves/ed25519.js";
import { randomBytes } from "@noble/hashes/utils.js";
import { ml_dsa65 } from "@noble/post-quantum/ml-dsa.js";
import { requireBytes, requireText, requireType } from "./arguments.js";
import { hash, join, toHex, uint } from "./bytes.js";
import { UnsupportedSchemeError, wellFormed } from "./errors.js";

/** The signature schemes of this package. */
export type SchemeName = "ed25519" | "ml-dsa-65" | "ed25519+ml-dsa-65";

/** A key that signs. Implement it to keep the secret in WebCrypto or a key service. */
export interface Signer {
  readonly scheme: SchemeName;
  readonly publicKey: Uint8Array;
  sign(message: Uint8Array): Uint8Array | Promise<Uint8Array>;
}

export interface Scheme {
  readonly name: SchemeName;
  readonly seedBytes: number;
  readonly keyBytes: number;
  readonly signatureBytes: number;
  keyPair(seed: Uint8Array): { publicKey: Uint8Array; sign(message: Uint8Array): Uint8Array };
  verify(key: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean;
}

/** Rules 1 and 2 for Ed25519, which are stricter than either mode of noble. */
function hasPrimeOrder(encoded: Uint8Array): boolean {
  try {
    const point = ed25519.Point.fromBytes(encoded, false);
    return !point.is0() && point.isTorsionFree();
  } catch {
    return false;
  }
}

const MAX_VALID_KEYS = 1024;
const validKeys = new Set<string>();

/** The same validators sign every block, and checking a key takes over a quarter of a verification. */
function isValidKey(key: Uint8Array): boolean {
  const hex = toHex(key);
  if (validKeys.has(hex)) return true;
  if (!hasPrimeOrder(key)) return false;
  if (validKeys.size === MAX_VALID_KEYS) validKeys.clear();
  validKeys.add(hex);
  return true;
}

const classical: Scheme = {
  name: "ed25519",
  seedBytes: 32,
  keyBytes: 32,
  signatureBytes: 64,
  keyPair: (seed) => ({ publicKey: ed25519.getPublicKey(seed), sign: (message) => ed25519.sign(message, seed) }),
  verify: (key, message, signature) =>
    isValidKey(key) &&
    hasPrimeOrder(signature.subarray(0, 32)) &&
    ed25519.verify(signature, message, key, { zip215: false }),
};

const postQuantum: Scheme = {
  name: "ml-dsa-65",
  seedBytes: 32,
  keyBytes: 1952,
  signatureBytes: 3309,
  keyPair(seed) {
    const { publicKey, secretKey } = ml_dsa65.keygen(seed);
    return { publicKey, sign: (message) => ml_dsa65.sign(message, secretKey) };
  },
  verify: (key, message, signature) => ml_dsa65.verify(signature, message, key),
};

const hybrid: Scheme = {
  name: "ed25519+ml-dsa-65",
  seedBytes: classical.seedBytes + postQuantum.seedBytes,
  keyBytes: classical.keyBytes + postQuantum.keyBytes,
  signatureBytes: classical.signatureBytes + postQuantum.signatureBytes,
  keyPair(seed) {
    const first = classical.keyPair(seed.subarray(0, classical.seedBytes));
    const second = postQuantum.keyPair(seed.subarray(classical.seedBytes));
    return {
      publicKey: join(first.publicKey, second.publicKey),
      sign: (message) => join(first.sign(message), second.sign(message)),
    };
  },
  verify: (key, message, signature) =>
    classical.verify(key.subarray(0, classical.keyBytes), message, signature.subarray(0, classical.signatureBytes)) &&
    postQuantum.verify(key.subarray(classical.keyBytes), message, signature.subarray(classical.signatureBytes)),
};

export function schemeNamed(name: string): Scheme {
  requireText("the scheme", name);
  const scheme = [classical, postQuantum, hybrid].find((candidate) => candidate.name === name);
  if (!scheme) {
    throw new UnsupportedSchemeError(name, "use ed25519, ml-dsa-65 or ed25519+ml-dsa-65, or else the Java client");
  }
  return scheme;
}

/** The key's length selects one of the schemes. */
export function isValidSignature(
  schemes: Scheme[],
  key: Uint8Array,
  message: Uint8Array,
  signature: Uint8Array,
): boolean {
  const scheme = schemes.find((candidate) => candidate.keyBytes === key.length);
  return scheme?.signatureBytes === signature.length && scheme.verify(key, message, signature);
}

/** A new random seed. It is the private key: store it as a secret. */
export function generateSeed(scheme: SchemeName): Uint8Array {
  return randomBytes(schemeNamed(scheme).seedBytes);
}

/** The signer of a seed. It keeps a copy, so the caller may erase the seed. */
export function createSigner(scheme: SchemeName, seed: Uint8Array): Signer {
  const { seedBytes, keyPair } = schemeNamed(scheme);
  requireBytes("the seed", seed);
  wellFormed(seed.length === seedBytes, `a seed of ${scheme} must have ${seedBytes} bytes, not ${seed.length}`);
  const { publicKey, sign } = keyPair(Uint8Array.from(seed));
  return {
    scheme,
    publicKey,
    sign(message) {
      requireBytes("the message", message);
      return sign(message);
    },
  };
}

/** Programs implement signers themselves, and key services tend to return hex or an `ArrayBuffer`. */
export function publicKeyOf({ publicKey }: Signer): Uint8Array {
  requireBytes("the signer's public key", publicKey);
  return publicKey;
}

export function requireSigner(signer: Signer): void {
  requireType(typeof signer?.sign === "function", "the signer", signer, "the result of createSigner, or a Signer");
  requireText("the signer's scheme", signer.scheme);
  publicKeyOf(signer);
}

/** Like {@link publicKeyOf}, checks the type of what the signer returns. */
export async function signWith(signer: Signer, message: Uint8Array): Promise<Uint8Array> {
  const signature = await signer.sign(message);
  requireBytes("the signature that the signer returned", signature);
  return signature;
}

/** The address by which the state names a public key. */
export function addressOf(key: Uint8Array): Uint8Array {
  requireBytes("the key", key);
  return key.length <= 34 ? key : join(uint(key.length, 2), hash("quorate.address.v1", key));
}
