// What the pages of logs and their search share.

import { connection } from "../main.js";

export const MAX_KEY_BYTES = 1024;

export const isPrivate = (log) => log.includes("/+");

export const ask = (method, params) => connection.find(method, { ...params, consistency: "stale" });

export const hexOf = (text) =>
  Array.from(new TextEncoder().encode(text), (byte) => byte.toString(16).padStart(2, "0")).join("");

/** Nothing unless the bytes are UTF-8. */
export function textOf(hex) {
  try {
    return decodeURIComponent(hex.replace(/../g, "%$&"));
  } catch {
    return undefined;
  }
}
