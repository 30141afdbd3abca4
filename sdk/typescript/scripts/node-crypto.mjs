// The libraries of noble take their randomness from globalThis.crypto, which Node.js 18 lacks. In the build for
// Node.js, esbuild replaces that expression with this export, so that the package need not change any global.
import { webcrypto } from "node:crypto";

export { webcrypto as "globalThis.crypto" };
