// JSON-RPC over one WebSocket that reconnects automatically.

const CALL_TIMEOUT_MILLIS = 10_000;
const MAX_BACKOFF_MILLIS = 5_000;
const NOT_FOUND = -32003;

export const INVALID_PARAMS = -32602;
export const PERMISSION_DENIED = -32007;
/** The code of a call that had no connection, or has lost it. */
export const DISCONNECTED = 0;

export class CallError extends Error {
  constructor({ code, message }) {
    super(message);
    this.code = code;
  }
}

/**
 * States reported to `onState`: `connecting`, `open`, `waiting` (closed, reconnect pending),
 * `token` (authentication is required; it failed if a token is `known`), `paused`.
 */
export class Connection {
  #url = new URL("./", location.href);
  #socket = null;
  #pending = new Map();
  #lastId = 0;
  #failures = 0;
  #opened = false;
  #timer = 0;
  #handlers;
  #token;

  constructor(handlers, token) {
    this.#handlers = handlers;
    this.#token = token;
  }

  get isOpen() {
    return this.#socket !== null && this.#socket.readyState === WebSocket.OPEN;
  }

  resume() {
    if (this.#socket === null) this.#open();
  }

  /** Closes the socket until `resume`. */
  pause() {
    clearTimeout(this.#timer);
    this.#drop();
    this.#handlers.onState("paused");
  }

  useToken(token) {
    this.#token = token;
    this.#drop();
    this.#open();
  }

  /** Waits until the socket is open, for at most as long as a call may take. */
  async reopened() {
    const end = performance.now() + CALL_TIMEOUT_MILLIS;
    while (!this.isOpen && performance.now() < end)
      await new Promise((resolve) => {
        setTimeout(resolve, 100);
      });
  }

  /** The result of a call. */
  call(method, params = {}) {
    if (!this.isOpen) return Promise.reject(new CallError({ code: DISCONNECTED, message: "not connected" }));
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      // A network outage does not close the socket, so a timeout reconnects.
      const timer = setTimeout(() => this.#lost(this.#socket), CALL_TIMEOUT_MILLIS);
      this.#pending.set(id, { resolve, reject, timer });
      this.#socket.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
    });
  }

  /** The result of a call, or as `missing` the node's reason why there is none. */
  async find(method, params) {
    try {
      return await this.call(method, params);
    } catch (failure) {
      if (failure.code !== NOT_FOUND) throw failure;
      return { missing: failure.message };
    }
  }

  #open() {
    clearTimeout(this.#timer);
    if (this.#socket !== null) return;
    this.#handlers.onState("connecting");
    const address = new URL(this.#url);
    address.protocol = address.protocol === "https:" ? "wss:" : "ws:";
    // Browsers allow no other custom header on a WebSocket, and a token in the URL would end up in logs.
    const protocols = this.#token === null ? ["quorate"] : ["quorate", `bearer.${encoded(this.#token)}`];
    const socket = new WebSocket(address, protocols);
    this.#socket = socket;
    this.#opened = false;
    socket.onopen = () => {
      this.#opened = true;
      this.#failures = 0;
      this.#handlers.onState("open");
      this.#handlers.onOpen();
    };
    socket.onmessage = (message) => this.#received(JSON.parse(message.data));
    socket.onclose = () => this.#lost(socket);
  }

  #received(message) {
    if (message.method === "subscription") {
      this.#handlers.onEvent(message.params);
      return;
    }
    if (message.method === "progress") {
      this.#handlers.onProgress(message.params);
      return;
    }
    const waiting = this.#pending.get(message.id);
    if (waiting === undefined) return;
    this.#pending.delete(message.id);
    clearTimeout(waiting.timer);
    if (message.error) waiting.reject(new CallError(message.error));
    else waiting.resolve(message.result);
  }

  #drop() {
    const socket = this.#socket;
    this.#socket = null;
    if (socket !== null) {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    }
    for (const { reject, timer } of this.#pending.values()) {
      clearTimeout(timer);
      reject(new CallError({ code: DISCONNECTED, message: "the connection was lost" }));
    }
    this.#pending.clear();
  }

  async #lost(socket) {
    if (socket === null || socket !== this.#socket) return;
    this.#drop();
    const wait = Math.min(MAX_BACKOFF_MILLIS, 500 * 2 ** this.#failures++);
    const refused = !this.#opened && (await this.#isRefused());
    if (this.#socket !== null || document.hidden) return;
    if (refused) {
      this.#handlers.onState("token", { known: this.#token !== null });
      return;
    }
    this.#handlers.onState("waiting");
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#open(), wait);
  }

  /** A failed WebSocket handshake hides the HTTP status; a plain request shows it. */
  async #isRefused() {
    try {
      const headers = { "Content-Type": "application/json" };
      // If the token is not a valid header value, this only checks whether the node requires one.
      if (this.#token !== null && /^[!-~]+$/.test(this.#token)) headers.Authorization = `Bearer ${this.#token}`;
      const body = JSON.stringify({ jsonrpc: "2.0", method: "chain.head" });
      const answer = await fetch(this.#url, {
        method: "POST",
        headers,
        body,
        cache: "no-store",
        signal: AbortSignal.timeout(CALL_TIMEOUT_MILLIS),
      });
      return answer.status === 401;
    } catch {
      return false;
    }
  }
}

/** In base64url: a subprotocol's name allows only a few special characters. */
function encoded(token) {
  const bytes = Array.from(new TextEncoder().encode(token), (byte) => String.fromCharCode(byte));
  return btoa(bytes.join("")).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
