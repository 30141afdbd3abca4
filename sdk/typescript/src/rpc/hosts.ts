// What the text of a host says about it (rpc-access.md, Commands and clients). No name is looked up.
import { wellFormed } from "../errors.js";
import { variable } from "./connection.js";

const TRUST_VARIABLE = "QUORATE_CLIENT_TRUSTED_NETWORK";
/** In the spellings that `URL` gives to addresses. */
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f[0-9a-f]{2}:[0-9a-f]+\])$/;

/** Whether `URL` has guessed an address from a host such as `127.1` or `0177.0.0.1`, about which resolvers disagree. */
export function isAmbiguous(text: string, { hostname }: URL): boolean {
  return /^\d+(\.\d+){3}$/.test(hostname) && text.split(/[:/?#]+/)[1] !== hostname;
}

export function requireSafeForToken({ protocol, hostname, origin }: URL, trustedNetwork: boolean): void {
  const isTrusted = trustedNetwork || variable(TRUST_VARIABLE)?.trim().toLowerCase() === "true";
  wellFormed(
    protocol === "https:" || LOOPBACK.test(hostname) || isTrusted,
    `refusing to send a token unencrypted to ${origin}: use https://, or, if you trust the network, ` +
      `pass trustedNetwork: true or set ${TRUST_VARIABLE}=true`,
  );
}
