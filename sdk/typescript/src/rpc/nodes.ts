import { requireText, requireType } from "../arguments.js";
import { FormatError, wellFormed } from "../errors.js";
import type { Endpoint } from "./transport.js";

/** A node's RPC URL, alone or with a token of that node. Beyond loopback, send a token only over HTTPS. */
export type NodeAddress = string | { url: string; token?: string };

/**
 * The nodes of a client, and the one that it prefers. Of what a node reports, only its own member is kept here, so a
 * dishonest node cannot make the others refuse later requests.
 */
export class Nodes {
  readonly #endpoints: readonly Endpoint[];
  #preferred = 0;
  /** The member for which a node signs, once it has said so. */
  readonly members = new Map<Endpoint, string>();
  /** The chain against whose genesis the caller has last asked to verify. */
  verifiedChainId?: string;

  constructor(
    addresses: readonly NodeAddress[],
    token: string | undefined,
    readonly timeoutMillis: number,
    chainId?: string,
  ) {
    wellFormed(addresses.length > 0, "a client needs at least one node");
    // The operator of one node could use the token at the other.
    wellFormed(!token || addresses.length === 1, "a token is for one node: pass each node as { url, token }");
    this.#endpoints = addresses.map((address) => {
      const node = typeof address === "string" ? { url: address } : address;
      requireType(typeof node?.url === "string", "a node", node, "its URL as a string, or { url, token }");
      const secret = node.token ?? token;
      if (secret !== undefined) requireText("the token", secret);
      return { url: parseUrl(node.url), token: secret?.trim(), timeoutMillis, chainId };
    });
  }

  /** All nodes, beginning with the preferred one. */
  inFailoverOrder(): Endpoint[] {
    return [...this.#endpoints.slice(this.#preferred), ...this.#endpoints.slice(0, this.#preferred)];
  }

  prefer(node: Endpoint): void {
    this.#preferred = this.#endpoints.indexOf(node);
  }

  /** Prefers the next node, unless another request has moved on already. */
  avoid(node: Endpoint): void {
    if (this.#endpoints[this.#preferred] === node) this.#preferred = (this.#preferred + 1) % this.#endpoints.length;
  }
}

/** No error repeats the URL, which may contain a password. */
function parseUrl(text: string): URL {
  wellFormed(/^https?:\/\//.test(text), "a node's URL must begin with http:// or https://");
  wellFormed(!/,\s*https?:\/\//.test(text), "pass several nodes as an array, not as one string");
  let url;
  try {
    url = new URL(text);
  } catch {
    throw new FormatError("a node's URL is malformed: write it as http://HOST:PORT");
  }
  wellFormed(!url.username && !url.password, "a node's URL cannot contain a user or password: pass a token instead");
  return url;
}
