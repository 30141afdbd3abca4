// The errors for a node that gives no usable answer. Each says what to check.
import { closeIdleConnections, proxyName } from "./connection.js";
import { TransportError } from "./errors.js";
import { nameOf, type Endpoint } from "./nodes.js";

const RPC_PORT = "check that the URL is that of a node's RPC port";

/** By the code of Node.js's error: the problem, and whether it arises before anything is sent. */
const WRONG_ADDRESSES: [code: RegExp, problem: string, isUnsent: boolean][] = [
  [/^ECONNREFUSED$/, "refused the connection: check the host and port, and that the node runs", true],
  [/^(ENOTFOUND|EAI_AGAIN)$/, "has a host name that cannot be resolved: check the name", true],
  [/CERT|^UNABLE_TO_/, "has a certificate that is refused: check the host name and NODE_EXTRA_CA_CERTS", true],
  [
    /^EPROTO$|^ERR_SSL_WRONG_VERSION_NUMBER$/,
    `failed to speak TLS: ${RPC_PORT}, and use http:// if that has no TLS`,
    true,
  ],
  [/^HPE_/, `does not speak HTTP: ${RPC_PORT}, and use https:// if that has TLS`, false],
  [/^(ECONNRESET|EPIPE)$/, `closed the connection: ${RPC_PORT}, and use https:// if that has TLS`, false],
  // A browser hides the reason.
  [/^$/, "cannot be reached: check the URL, the token and, in a browser, the node's --rpc-origins", false],
];

/** Prepares the errors of one request or WebSocket. It throws if the proxy settings cannot be used. */
export class Diagnosis {
  readonly #endpoint: Endpoint;
  readonly #proxy: string | undefined;

  constructor(endpoint: Endpoint) {
    this.#endpoint = endpoint;
    this.#proxy = proxyName(endpoint.url);
  }

  timeout(millis: number): TransportError {
    closeIdleConnections();
    return this.#error("timeout", `did not answer in ${millis} ms: retry, or use another node`);
  }

  connection(cause: unknown): TransportError {
    closeIdleConnections();
    if (cause instanceof TransportError) return cause;
    const given = (cause as { code?: unknown } | undefined)?.code;
    const code = typeof given === "string" ? given : "";
    const [, problem, isUnsent] = WRONG_ADDRESSES.find(([pattern]) => pattern.test(code)) ?? [];
    const error = this.#error("unavailable", problem ?? `cannot be reached (${code}): check the network`, cause);
    error.misdirected = problem !== undefined && !this.#endpoint.contact.hasAnswered;
    error.unsent = isUnsent ?? false;
    return error;
  }

  closed(code: number): TransportError {
    return this.#error("unavailable", `closed the WebSocket with status ${code}: retry later, or use another node`);
  }

  status(status: number): TransportError {
    const answered = `answered HTTP ${status}`;
    if (status === 401) return this.#error("denied", `${answered}: pass a valid token of this node`);
    if (status === 403) return this.#error("denied", `${answered}: check the node's --rpc-hosts and --rpc-origins`);
    if (status === 407) return this.#error("denied", `${answered}: check the user name and password for the proxy`);
    if (status === 413) return this.#error("malformed", `${answered}: send a smaller request`);
    if (status === 408 || status === 429 || (status >= 500 && status !== 501)) {
      return this.#error("unavailable", `${answered}: retry later, or use another node`);
    }
    const error = this.noNode(status >= 300 && status < 400 ? `${answered}, a redirection` : answered);
    error.unsent = status >= 400;
    return error;
  }

  /** Where a node has answered before, this is an outage, such as a load balancer's page for maintenance. */
  noNode(problem: string, cause?: unknown): TransportError {
    const { hasAnswered } = this.#endpoint.contact;
    const error = this.#error(hasAnswered ? "unavailable" : "malformed", `${problem}: ${RPC_PORT}`, cause);
    error.misdirected = !hasAnswered;
    return error;
  }

  #error(kind: TransportError["kind"], problem: string, cause?: unknown): TransportError {
    const route = this.#proxy ? `; the connection goes through ${this.#proxy}` : "";
    const node = nameOf(this.#endpoint);
    return Object.assign(new TransportError(kind, `${node} ${problem}${route}`, { cause }), { node });
  }
}
