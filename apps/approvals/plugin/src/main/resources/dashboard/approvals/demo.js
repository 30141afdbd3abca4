// The keys of the people in the demonstration of quorate devnet. They follow from the names, so anybody can sign with them.

import { armored, concat, fromBase64, keyLine, signedData, strings, utf8 } from "./sshsig.js";

const TYPE = "ssh-ed25519";
/** What precedes an Ed25519 seed in PKCS #8 (RFC 8410). */
const PKCS8 = fromBase64("MC4CAQAwBQYDK2VwBCIEIA==");

const derived = new Map();

/** For each of these voters' keys that is the demonstration's, by fingerprint, a function that signs a statement with it. */
export async function demonstrationSigners(voters) {
  const signers = new Map();
  for (const { name, key, publicKey } of voters) {
    // A browser without Ed25519 finds none.
    if (!derived.has(name)) derived.set(name, await derive(name).catch(() => undefined));
    if (derived.get(name)?.line === publicKey) signers.set(key, derived.get(name).sign);
  }
  return signers;
}

async function derive(name) {
  const seed = new Uint8Array(await crypto.subtle.digest("SHA-256", utf8(`quorate development key: ${name}`)));
  const secret = await crypto.subtle.importKey("pkcs8", concat(PKCS8, seed), "Ed25519", true, ["sign"]);
  const { x } = await crypto.subtle.exportKey("jwk", secret);
  const line = keyLine(TYPE, fromBase64(x.replaceAll("-", "+").replaceAll("_", "/")));
  const sign = async (statement) =>
    armored(
      line,
      strings(TYPE, new Uint8Array(await crypto.subtle.sign("Ed25519", secret, await signedData(statement)))),
    );
  return { line, sign };
}
