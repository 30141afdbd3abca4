import { requireType } from "../arguments.js";
import { FormatError, wellFormed } from "../errors.js";
import type { Genesis } from "../genesis.js";
import { isAmbiguous, requireSafeForToken } from "./hosts.js";
import { ProducerPool } from "./producers.js";
import { tokenSource, type TokenOptions, type TokenSource } from "./token.js";

export interface Endpoint {
  url: URL;
  token?: TokenSource;
  timeoutMillis: number;
  /** The only chain whose nodes may execute a request. */
  chainId?: string;
  /** Asks for each value only once, and for long ones in base64. */
  lean?: boolean;
  /** Whether this node has refused base64. All copies of the endpoint share this object. */
  dialect: { isHexOnly: boolean };
  /** The private logs for which this node has passed the screening, each with the time until which that holds. */
  passes: Map<string, number>;
  /** Whether any node has ever answered the client. All its endpoints share this object. */
  contact: { hasAnswered: boolean };
}

/** The URL without its query, which may contain a secret. */
export function nameOf({ url }: Endpoint): string {
  return url.origin + url.pathname;
}

/** Makes an error say which node was tried. */
export function blame<E extends Error & { node?: string }>(error: E, endpoint: Endpoint): E {
  if (error.node !== undefined) return error;
  error.node = nameOf(endpoint);
  error.message += ` (at ${error.node})`;
  return error;
}

/** A node's RPC URL, alone or with a token of that node. */
export type NodeAddress = string | ({ url: string } & TokenOptions);

/**
 * The nodes of a client, and the one that it prefers. Of what a node reports, only its own member is kept here, so a
 * dishonest node cannot make the others refuse later requests.
 */
export class Nodes {
  readonly #endpoints: readonly Endpoint[];
  #preferred = 0;
  /** The member for which a node signs, once it has said so. */
  readonly members = new Map<Endpoint, string>();
  readonly producers = new ProducerPool();
  /** The chain against whose genesis the caller has last asked to verify. */
  verifiedChainId?: string;

  constructor(
    addresses: readonly NodeAddress[],
    common: TokenOptions,
    readonly timeoutMillis: number,
    readonly genesis?: Genesis,
    trustedNetwork = false,
  ) {
    wellFormed(addresses.length > 0, "a client needs at least one node");
    // The operator of one node could use the token at the other.
    const hasCommon = common.token || common.tokenFile !== undefined;
    wellFormed(!hasCommon || addresses.length === 1, "a token is for one node: pass each node as { url, token }");
    const contact = { hasAnswered: false };
    this.#endpoints = addresses.map((address) => {
      const node: Exclude<NodeAddress, string> = typeof address === "string" ? { url: address } : address;
      requireType(typeof node?.url === "string", "a node", node, "its URL as a string, or { url, token }");
      const secret = tokenSource((node.token ?? node.tokenFile) === undefined ? common : node);
      const url = parseUrl(node.url.trim());
      if (secret) requireSafeForToken(url, trustedNetwork);
      const dialect = { isHexOnly: false };
      return { url, token: secret, timeoutMillis, chainId: genesis?.chainId, contact, dialect, passes: new Map() };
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
  wellFormed(/^https?:\/\//i.test(text), "a node's URL must begin with http:// or https://");
  wellFormed(!/,\s*https?:\/\//.test(text), "pass several nodes as an array, not as one string");
  const malformed =
    "a node's URL is malformed: write it as http://HOST:PORT, with a name or a full IP address, and a port from 1 to 65535";
  let url;
  try {
    url = new URL(text);
  } catch {
    throw new FormatError(malformed);
  }
  wellFormed(!url.username && !url.password, "a node's URL cannot contain a user or password: pass a token instead");
  wellFormed(url.port !== "0" && !isAmbiguous(text, url), malformed);
  return url;
}
