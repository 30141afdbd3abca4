// The token for each request and each WebSocket (client.md, Tokens that change).
import { requireText, requireType } from "../arguments.js";
import { messageOf, wellFormed } from "../errors.js";
import { TransportError } from "./errors.js";

const MAX_CHARACTERS = 16_384;
const MAX_FILE_BYTES = 65_536;

/** How to authenticate at one node. Give at most one of the two. */
export interface TokenOptions {
  /**
   * The RPC token, or a function that is called for each request and each WebSocket. The function should keep a token
   * until shortly before that expires.
   */
  token?: string | (() => string | Promise<string>);
  /** The path of a file with the token, which is read again for each request and each WebSocket. Not in a browser. */
  tokenFile?: string;
}

/** A fixed token, or a way to get the current one. */
export type TokenSource = string | { name: string; read(): Promise<string> };

export function requireToken(name: string, token: unknown): void {
  if (typeof token === "string") requireText(name, token);
  else requireType(typeof token === "function", name, token, "a string or a function");
}

/** The empty string stands for no token. */
export function tokenSource({ token, tokenFile }: TokenOptions): TokenSource {
  if (tokenFile !== undefined) {
    requireText("tokenFile", tokenFile);
    wellFormed(!token, "give either token or tokenFile, not both");
    return fromFile(tokenFile);
  }
  requireToken("the token", token ?? "");
  if (typeof token !== "function") return tokenIn(token ?? "");
  return { name: "the token function", read: async () => presentTokenIn(await token()) };
}

/** @throws `TransportError` of the kind `denied` if the source gives no token in time, or else the signal's reason */
export async function currentToken(source: TokenSource, timeoutMillis: number, signal?: AbortSignal): Promise<string> {
  signal?.throwIfAborted();
  if (typeof source === "string") return source;
  let giveUp = () => {};
  const late = new Promise<never>((_, reject) => {
    giveUp = () => reject(new Error(`it gave no token in ${timeoutMillis} ms`));
  });
  const timer = setTimeout(giveUp, timeoutMillis);
  signal?.addEventListener("abort", giveUp);
  try {
    return await Promise.race([source.read(), late]);
  } catch (cause) {
    signal?.throwIfAborted();
    const error = new TransportError("denied", `${source.name} cannot be used: ${messageOf(cause)}`, { cause });
    throw Object.assign(error, { unsent: true });
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", giveUp);
  }
}

/** Keeps its last token only while the file is missing or empty, as it is during a replacement. */
function fromFile(path: string): TokenSource {
  // An import would keep this module out of browsers.
  const fs = globalThis.process?.getBuiltinModule?.("fs");
  wellFormed(fs !== undefined, "a browser cannot read tokenFile: pass a function as token");
  let last: string | undefined;
  async function read(): Promise<string> {
    const chunks: Uint8Array<ArrayBuffer>[] = await fs
      .createReadStream(path, { end: MAX_FILE_BYTES })
      .toArray()
      .catch(({ code }: { code?: string }) => {
        // The message omits the path, which may be a token that was given in its place.
        wellFormed(last !== undefined && code === "ENOENT", `reading it fails with ${code}: check its path`);
        return [];
      });
    const content = new Blob(chunks);
    wellFormed(content.size <= MAX_FILE_BYTES, `it is longer than ${MAX_FILE_BYTES} bytes`);
    const text = await content.text();
    if (!last || text.trim()) last = presentTokenIn(text);
    return last;
  }
  return { name: "the token file", read };
}

function presentTokenIn(text: string): string {
  const token = tokenIn(text);
  wellFormed(token !== "", "the token is empty");
  return token;
}

/** The first line that is not blank. `trim` also removes a byte order mark. */
function tokenIn(text: string): string {
  requireText("the token", text);
  const token = /^([!-~]*)[ \t]*(?:[\r\n]|$)/.exec(text.trim())?.[1];
  wellFormed(
    token !== undefined,
    text.includes("\0")
      ? "the token's file is encoded in UTF-16: save it as UTF-8"
      : "a token is one word of printable ASCII: pass the content of its file",
  );
  wellFormed(
    token.length <= MAX_CHARACTERS,
    `the token has more than ${MAX_CHARACTERS} characters: ask its issuer for one with fewer claims`,
  );
  return token;
}
