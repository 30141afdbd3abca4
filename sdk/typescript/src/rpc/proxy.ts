// Outgoing proxies in Node.js (rpc-access.md, Outgoing proxy).
import { once } from "node:events";
import { request, type RequestOptions } from "node:http";
import { BlockList, isIP, type Socket } from "node:net";
import { connect } from "node:tls";
import { quoted } from "../quoted.js";
import { TransportError } from "./errors.js";

/** A proxy would connect to its own machine, and would see the operator's token. */
const THIS_MACHINE = "localhost,127.0.0.0/8,::1,0.0.0.0,::";
const VALUE = /^(?:http:\/\/|(?!\w+:\/\/))(?:(.*)@)?([\w.-]+|\[[0-9a-f:.]+\])(?::(\d{1,5}))?\/?$/i;
/** The same as curl's. */
const DEFAULT_PORT = "1080";
const WITH_PORT = /^(\[.*\]|[^:/]+):(\d{1,5})$/;
/** A name that ends in a number is a part of an address, which would never match. */
const NAME = /^(?:\*?\.)?((?:[\w-]+\.)*(?!(?:\d+|0x[0-9a-f]*)\.?$)[\w-]+)\.?$/;
const RANGE = /^(?:\[([^/]+)\]|([^/]+))(?:\/(\d{1,3}))?$/;

/** The proxy that the environment names for a URL, if any. */
export function proxyFor(url: URL, environment = process.env): HttpProxy | undefined {
  const nameOf = (lower: string) => [lower, lower.toUpperCase()].find((name) => environment[name]?.trim());
  const variable = nameOf(`${url.protocol.slice(0, -1)}_proxy`);
  const list = nameOf("no_proxy") ?? "no_proxy";
  if (!variable || isListed(url, list, environment[list] ?? "")) return undefined;
  if (variable === "HTTP_PROXY" && environment.REQUEST_METHOD) {
    throw new TransportError("denied", "a request can set HTTP_PROXY in a CGI program, so use http_proxy");
  }
  return new HttpProxy(variable, environment[variable]!.trim(), url);
}

function isListed(url: URL, variable: string, list: string): boolean {
  const entries = `${THIS_MACHINE},${list}`.split(/[,\s]+/).filter(Boolean);
  const verdicts = entries.map((entry) => covers(entry, url));
  if (verdicts.includes(true)) return true;
  // Such an entry may be meant for this node, whose token the proxy must then not see.
  const unusable = entries[verdicts.indexOf(undefined)];
  if (unusable === undefined) return false;
  const problem = "which is not a name, an IP address or a range such as 10.0.0.0/8: correct or remove it";
  throw new TransportError("denied", `${variable} has the entry ${quoted(unusable)}, ${problem}`);
}

/** Undefined if the entry has none of the known forms. */
function covers(text: string, url: URL): boolean | undefined {
  const bare = text.toLowerCase().replace(/^https?:\/\/|\/$/g, "");
  const [, entry = bare, port = portOf(url)] = WITH_PORT.exec(bare) ?? [];
  if (!isPort(port)) return undefined;
  const host = normalized(url.hostname);
  const name = NAME.exec(entry)?.[1];
  const isForHost = entry === "*" || (name ? `.${host}`.endsWith(`.${name}`) : isInRange(host, entry));
  return isForHost && Number(port) === Number(portOf(url));
}

function portOf({ port, protocol }: URL): string {
  return port || (protocol === "https:" ? "443" : "80");
}

function isPort(text: string): boolean {
  return Number(text) >= 1 && Number(text) <= 65_535;
}

function normalized(host: string): string {
  return host.toLowerCase().replace(/\.$|[[\]]/g, "");
}

function isInRange(host: string, range: string): boolean | undefined {
  const [, inBrackets, base = inBrackets ?? "", prefix] = RANGE.exec(range) ?? [];
  const bits = isIP(base) === 4 ? 32 : 128;
  const length = Number(prefix ?? bits);
  if (!isIP(base) || length > bits) return undefined;
  // Node.js takes every IPv4 address for a part of ::/0.
  const isIpv4 = (address: string) => contains("0.0.0.0", 0, address);
  return isIP(host) !== 0 && isIpv4(host) === isIpv4(base) && contains(base, length, host);
}

/** An IPv4 address in the notation of IPv6 counts as IPv4. */
function contains(base: string, length: number, address: string): boolean {
  const familyOf = (text: string) => (isIP(text) === 4 ? "ipv4" : "ipv6");
  const subnet = new BlockList();
  subnet.addSubnet(base, length, familyOf(base));
  return subnet.check(address, familyOf(address));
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
    if (!isPort(port)) throw unusable;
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
