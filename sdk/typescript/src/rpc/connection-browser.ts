// Takes the place of connection.ts in the build for browsers, which keep their own pools and proxy settings.
import type * as inNode from "./connection.js";

export const send: typeof inNode.send = async (url, headers, body, signal) => {
  const response = await fetch(url, { method: "POST", headers, body, signal, redirect: "error" });
  const reader = response.body?.getReader();
  return { status: response.status, read: async () => reader?.read() };
};

export const openWebSocket: typeof inNode.openWebSocket = (url, protocols) =>
  new WebSocket(url.href.replace(/^http/, "ws"), protocols);

export const closeIdleConnections: typeof inNode.closeIdleConnections = () => {};

export const proxyName: typeof inNode.proxyName = () => undefined;

export const variable: typeof inNode.variable = () => undefined;
