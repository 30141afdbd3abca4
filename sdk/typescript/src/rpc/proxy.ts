// Outgoing proxies in Node.js (rpc-access.md, Outgoing proxy).
import { once } from "node:events";
import { request, type RequestOptions } from "node:http";
import { BlockList, isIP, type Socket } from "node:net";
import { connect } from "node:tls";
import { TransportError } from "./errors.js";

/** A proxy would connect to its own machine, and would see the operator's token. */
const THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::";
const VALUE = /^(?:http:\/\/|(?!\w+:\/\/))(?:(.*)@)?([\w.-]+|\[[0-9a-f:.]+\])(?::(\d{1,5}))?\/?$/i;
/** The same as curl's. */
const DEFAULT_PORT = "1080";

/** The proxy that the environment names for a URL, if any. */
export function proxyFor(url: URL, environment = process.env): HttpProxy | undefined {
  const nameOf = (lower: string) => [lower, lower.toUpperCase()].find((name) => environment[name]?.trim());
  const variable = nameOf(`${url.protocol.slice(0, -1)}_proxy`);
  if (!variable || isListed(url, environment[nameOf("no_proxy") ?? "no_proxy"] ?? "")) return undefined;
  return new HttpProxy(variable, environment[variable]!.trim(), url);
}

function isListed(url: URL, list: string): boolean {
  const host = normalized(url.hostname);
  const names = (entry: string) =>
    entry === "*" || (isIP(host) ? isInRange(host, entry) : `.${host}`.endsWith(`.${entry}`));
  const entries = `${THIS_MACHINE},${list}`.split(/[,\s]+/);
  if (entries.map(normalized).some(names)) return true;
  // To ignore such an entry would send the token to a proxy that the user wanted to bypass.
  const ownPort = new RegExp(`:${portOf(url)}$`);
  const meant = entries.find((entry) => {
    const [base = "", prefix] = normalized(entry.replace(/^https?:\/\/|\/$/g, "").replace(ownPort, "")).split("/");
    return prefix === undefined ? names(base) : isIP(host) && isIP(base) === isIP(host) && !isPrefixOf(base, prefix);
  });
  if (meant === undefined) return false;
  const remedy = "write a name, an address or a range such as 10.0.0.0/8, without a scheme or port";
  throw new TransportError("denied", `NO_PROXY cannot have the entry ${meant}: ${remedy}`);
}

function portOf({ port, protocol }: URL): string {
  return port || (protocol === "https:" ? "443" : "80");
}

function isPrefixOf(address: string, prefix: string): boolean {
  return /^\d+$/.test(prefix) && Number(prefix) <= (isIP(address) === 4 ? 32 : 128);
}

function normalized(host: string): string {
  return host.toLowerCase().replace(/^\*?\.|\.$|[[\]]/g, "");
}

function isInRange(address: string, range: string): boolean {
  const [family, bits] = isIP(address) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const [base = "", prefix = String(bits)] = range.split("/");
  if (isIP(base) !== isIP(address) || !isPrefixOf(base, prefix)) return false;
  const subnet = new BlockList();
  subnet.addSubnet(base, Number(prefix), family);
  return subnet.check(address, family);
}

/** Waits for the handshake, because a request refuses a socket on which data has arrived, even that of TLS itself. */
async function secured(socket: Socket, host: string, signal: AbortSignal): Promise<Socket> {
  const secure = connect({ socket, host, servername: isIP(host) ? undefined : host });
  try {
    await once(secure, "secureConnect", { signal });
    return secure;
  } catch (error) {
    secure.destroy();
    throw error;
  }
}

/** The way to one URL through a proxy. The variable's value may contain a password, so no error repeats it. */
class HttpProxy {
  /** For messages. */
  readonly name: string;
  readonly #url: URL;
  readonly #address: { host: string; port: number };
  readonly #credentials: Record<string, string> = {};

  constructor(variable: string, value: string, url: URL) {
    const [, user, host, port = DEFAULT_PORT] = VALUE.exec(value) ?? [];
    const form = "http://[USER:PASSWORD@]HOST:PORT";
    const unusable = new TransportError(
      "denied",
      /^(socks\w*|https):/i.test(value)
        ? `${variable} names a SOCKS or TLS proxy, which is not supported: use ${form}, or add the node's host to NO_PROXY`
        : `${variable} does not have the form ${form}`,
    );
    if (!host || (host.startsWith("[") && !isIP(normalized(host)))) throw unusable;
    if (Number(port) < 1 || Number(port) > 65_535) throw unusable;
    try {
      const pair = user && decodeURIComponent(user.includes(":") ? user : `${user}:`);
      if (pair) this.#credentials["Proxy-Authorization"] = `Basic ${Buffer.from(pair).toString("base64")}`;
    } catch {
      throw unusable;
    }
    this.name = `the proxy ${host}:${port} (${variable})`;
    this.#url = url;
    this.#address = { host: normalized(host), port: Number(port) };
  }

  /** The proxy forwards a plain request, and opens a tunnel for TLS. */
  route(headers: Record<string, string>, signal: AbortSignal): RequestOptions {
    const { protocol, origin, host, pathname, search } = this.#url;
    const own = { ...headers, Host: host };
    if (protocol === "https:") return { createConnection: this.tunnel(signal), path: pathname + search, headers: own };
    const path = origin + pathname + search;
    return { ...this.#address, agent: false, path, headers: { ...own, ...this.#credentials } };
  }

  /** A WebSocket needs it even without TLS. The signal ends the attempt to open it. */
  tunnel(signal: AbortSignal): RequestOptions["createConnection"] {
    return (_, done) => {
      this.#openTunnel(signal).then(
        (socket) => done(null, socket),
        (error) => done(error, undefined as never),
      );
      return undefined;
    };
  }

  #openTunnel(signal: AbortSignal): Promise<Socket> {
    const { protocol, hostname } = this.#url;
    const isTls = protocol === "https:";
    const target = `${hostname}:${portOf(this.#url)}`;
    const headers = { Host: target, ...this.#credentials };
    return new Promise((resolve, reject) => {
      request({ ...this.#address, agent: false, method: "CONNECT", path: target, headers, signal })
        .on("connect", ({ statusCode = 0 }, socket) => {
          if (statusCode >= 200 && statusCode < 300) {
            return resolve(isTls ? secured(socket, normalized(hostname), signal) : socket);
          }
          socket.destroy();
          const kind = statusCode >= 500 || statusCode === 408 || statusCode === 429 ? "unavailable" : "denied";
          reject(this.#failure(kind, `answered HTTP ${statusCode} instead of connecting to ${target}`));
        })
        .on("error", (cause) => reject(this.#failure("unavailable", "is unreachable, or closed the connection", cause)))
        .end();
    });
  }

  #failure(kind: TransportError["kind"], problem: string, cause?: unknown): TransportError {
    const remedy = "check the URL and the proxy, or add the node's host to NO_PROXY";
    return Object.assign(new TransportError(kind, `${this.name} ${problem}: ${remedy}`, { cause }), { unsent: true });
  }
}
