// Creates passkeys, and signs statements with them (encodings.md, Passkeys).

import { byId, setText } from "../dom.js";
import { armored, concat, fingerprintOf, keyBytes, keyLine, signedData, strings } from "./sshsig.js";

const TYPE = "sk-ecdsa-sha2-nistp256@openssh.com";
const P256 = { name: "ECDSA", namedCurve: "P-256" };
const ES256 = -7;
const POINT_BYTES = 65;
const HOST = location.hostname;

/** WebAuthn needs a secure page, and takes no IP address for a host. */
export const hasPasskeys =
  globalThis.PublicKeyCredential !== undefined && /^([a-z0-9-]+\.)*[a-z][a-z0-9-]*$/.test(HOST);

/** Sets up the page that creates a passkey. */
export function offerPasskeys() {
  for (const place of document.querySelectorAll(".host")) setText(place, HOST);
  byId("no-passkeys").hidden = hasPasskeys;
  byId("create-passkey").hidden = !hasPasskeys;
  byId("create-passkey").addEventListener("click", async () => {
    setText(byId("passkey-error"), "");
    try {
      const line = await create(byId("person").textContent || "approver");
      setText(byId("passkey-line"), line);
      setText(byId("passkey-fingerprint"), await fingerprintOf(line));
      // A second passkey would push the only copy of the first one's public key off the page.
      byId("create-passkey").hidden = true;
      byId("passkey-created").hidden = false;
      byId("passkey-created").focus();
    } catch (failure) {
      setText(byId("passkey-error"), `No passkey was created: ${reason(failure)}`);
    }
  });
}

/** Returns the line of the new public key. */
async function create(name) {
  const random = () => crypto.getRandomValues(new Uint8Array(16));
  /** @type {Credential & { response?: AuthenticatorAttestationResponse }} */
  const { response } = await navigator.credentials.create({
    publicKey: {
      rp: { id: HOST, name: "Quorate" },
      // With the id of an older passkey, the device would overwrite a key that a policy may list.
      user: { id: random(), name: `${name} (${new Date().toISOString().slice(0, 10)})`, displayName: name },
      challenge: random(),
      pubKeyCredParams: [{ type: "public-key", alg: ES256 }],
      // The chain has no credential ids, so the device must find the passkey by its host.
      authenticatorSelection: { residentKey: "required", requireResidentKey: true, userVerification: "required" },
    },
  });
  const key = await crypto.subtle.importKey("spki", response.getPublicKey(), P256, true, ["verify"]);
  return keyLine(TYPE, "nistp256", new Uint8Array(await crypto.subtle.exportKey("raw", key)), HOST);
}

/** Has the person sign with a passkey, which must have one of these public keys. Returns the text of an SSH signature. */
export async function signWithPasskey(statement, lines) {
  /** @type {PublicKeyCredentialRequestOptions} */
  const publicKey = { challenge: await signedData(statement), rpId: HOST, userVerification: "required" };
  /** @type {Credential & { response?: AuthenticatorAssertionResponse }} */
  const { response } = await navigator.credentials.get({ publicKey }).catch((failure) => {
    throw new Error(reason(failure));
  });
  const authenticator = new Uint8Array(response.authenticatorData);
  const client = new Uint8Array(response.clientDataJSON);
  const numbers = integersOf(new Uint8Array(response.signature));
  // The device does not say which public key its passkey has.
  const signed = concat(authenticator, new Uint8Array(await crypto.subtle.digest("SHA-256", client)));
  for (const line of lines) {
    if (!(await verifies(line, numbers, signed))) continue;
    const [flagsAndCounter, extensions] = [authenticator.slice(32, 37), authenticator.slice(37)];
    return armored(
      line,
      concat(
        strings(`webauthn-${TYPE}`, strings(...numbers)),
        flagsAndCounter,
        strings(location.origin, client, extensions),
      ),
    );
  }
  throw new Error(
    "the policy does not list this passkey for you, or not in the version of the chosen key. " +
      "Choose another one, or have the policy amended.",
  );
}

/** The numbers r and s of a signature in DER, which writes them as SSH does. No length of P-256 needs a second byte. */
function integersOf(der) {
  const end = 4 + der[3];
  return [der.slice(4, end), der.slice(end + 2)];
}

async function verifies(line, numbers, signed) {
  const start = strings(TYPE, "nistp256", "").length;
  const key = await crypto.subtle.importKey("raw", keyBytes(line).slice(start, start + POINT_BYTES), P256, false, [
    "verify",
  ]);
  const padded = numbers.map((number) => concat(new Uint8Array(32), number).slice(-32));
  return crypto.subtle.verify({ name: "ECDSA", hash: "SHA-256" }, key, concat(...padded), signed);
}

/** Browsers give one error for all of these, so that a page cannot find out which passkeys a device has. */
function reason({ name, message }) {
  return name === "NotAllowedError"
    ? "it was cancelled, took too long, or this device has no suitable passkey or screen lock."
    : message;
}
