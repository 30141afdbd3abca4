// SHA-256 in Node.js, whose native code is many times faster than JavaScript. The browser build has sha256-browser.ts instead.
import { createHash } from "node:crypto";

/** The hash of the parts, one after another. */
export function sha256Of(parts: Uint8Array[]): Uint8Array {
  const state = createHash("sha256");
  for (const part of parts) state.update(part);
  return new Uint8Array(state.digest());
}
