// rpc-access.md, Outgoing proxy.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage, RequestListener } from "node:http";
import { createServer } from "node:https";
import { connect, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { promisify } from "node:util";
import { Client } from "@quorate/client";
import { WebSocketServer } from "ws";
import { proxyFor } from "#internal/rpc/proxy";
import { answer, serve } from "../servers.js";

for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) delete process.env[name];

/** A proxy that the variable names. Its tunnels lead to a port of this machine, unless it refuses them. */
async function serveProxy(t: TestContext, variable: string, port: number, listener?: RequestListener) {
  const { server, url } = await serve(t, listener);
  const proxy = { status: 200, tunnels: [] as IncomingMessage[], name: `the proxy ${new URL(url).host} (${variable})` };
  server.on("connect", (request, socket) => {
    proxy.tunnels.push(request);
    socket.on("error", () => {}).write(`HTTP/1.1 ${proxy.status} Status\r\n\r\n`);
    if (proxy.status !== 200) return socket.end();
    const upstream = connect(port, "127.0.0.1").on("error", () => socket.destroy());
    t.after(() => upstream.destroy());
    return socket.pipe(upstream).pipe(socket);
  });
  process.env[variable] = url.replace("//", "//me:secret@");
  t.after(() => delete process.env[variable]);
  return proxy;
}

test("a SOCKS proxy ends a follower and a subscription at once, unless NO_PROXY lists the node", async (t) => {
  process.env.HTTPS_PROXY = (await serve(t)).url.replace("http://", "socks5://me:secret@");
  t.after(() => delete process.env.HTTPS_PROXY);
  const client = new Client("https://node.example.org");
  const expected = { kind: "denied", message: /^HTTPS_PROXY names a SOCKS(?!.*secret)/ };
  await assert.rejects(client.followLog("@shared", { from: "now", retryMillis: Infinity }).next(), expected);
  await assert.rejects(client.subscribe({ topic: "blocks" }, { fromHeight: 1n }).next(), expected);
  assert.equal(proxyFor(new URL("https://node"), { ...process.env, NO_PROXY: "node" }), undefined);
});

test("a proxy and a node may have IPv6 addresses", async (t) => {
  const { url } = await serve(t, (request, response) => answer({ result: { url: request.url } })(request, response));
  process.env.HTTP_PROXY = url.replace("127.0.0.1", "[::ffff:127.0.0.1]");
  t.after(() => delete process.env.HTTP_PROXY);
  assert.match(String((await new Client("http://[fd00::5]:9944").call("net.peers")).url), /^http:..\[fd00::5\]:9944/);
});

test("a proxy forwards a plain call, and its refusal names it", async (t) => {
  const proxy = await serveProxy(t, "HTTP_PROXY", 0, (request, response) => {
    if (!request.url?.startsWith("http://node.example.org/?")) return response.writeHead(403).end();
    return answer({ result: { credentials: request.headers["proxy-authorization"] } })(request, response);
  });
  const result = await new Client("http://node.example.org").call("net.peers", {});
  assert.deepEqual({ ...(result as object) }, { credentials: "Basic bWU6c2VjcmV0" });
  await assert.rejects(new Client("http://other.example.org").head(), ({ message }) => message.endsWith(proxy.name));
});

test("a tunnel that is not opened is an error that names the proxy", async (t) => {
  const proxy = await serveProxy(t, "HTTPS_PROXY", 0);
  const client = new Client("https://node.example.org");
  for (const [status, kind] of [
    [407, "denied"],
    [503, "unavailable"],
  ] as const) {
    proxy.status = status;
    const expected = (error: { kind: string; message: string }) =>
      error.kind === kind && error.message.startsWith(`${proxy.name} answered HTTP ${status}`);
    await assert.rejects(client.head(), expected);
    await assert.rejects(client.subscribe({ topic: "blocks" }, { fromHeight: 1n }).next(), ({ message }) =>
      message.startsWith(proxy.name),
    );
  }
  process.env.HTTPS_PROXY = "127.0.0.1:1";
  await assert.rejects(client.head(), { transient: true, message: /^the proxy 127.0.0.1:1 .* is unreachable/ });
});

test("calls and subscriptions pass a tunnel, and check the node's certificate", async (t) => {
  const directory = mkdtempSync(join(tmpdir(), "quorate-proxy-"));
  t.after(() => rmSync(directory, { recursive: true }));
  const options = "req -x509 -newkey ed25519 -nodes -keyout key.pem -out cert.pem -subj /CN=node.example.org";
  const names = "-addext subjectAltName=DNS:node.example.org,IP:127.0.0.1";
  execFileSync("openssl", `${options} ${names}`.split(" "), { cwd: directory, stdio: "pipe" });
  const [key, cert] = ["key.pem", "cert.pem"].map((file) => readFileSync(join(directory, file)));
  const node = createServer({ key, cert }, (request, response) => {
    const { host, authorization, "proxy-authorization": leaked } = request.headers;
    answer({ result: { seen: `${host} ${authorization} ${leaked}` } })(request, response);
  }).listen(0, "127.0.0.1");
  const event = { method: "subscription", params: { height: 1, index: 0, event: { name: "first" } } };
  new WebSocketServer({ server: node }).on("connection", (socket) => socket.send(JSON.stringify(event)));
  await once(node, "listening");
  t.after(() => node.close());
  const proxy = await serveProxy(t, "HTTPS_PROXY", (node.address() as AddressInfo).port);
  const direct = `127.0.0.1:${(node.address() as AddressInfo).port}`;
  await assert.rejects(new Client(`http://${direct}`).head(), { misdirected: true, message: /use https:/ });
  await assert.rejects(new Client(`https://${direct}`).head(), { misdirected: true, message: /NODE_EXTRA_CA_CERTS/ });

  // Node.js reads additional authorities only when it starts.
  const program = `
    import { Client } from "@quorate/client";
    await new Client("https://${direct}").call("net.peers");
    const client = new Client("https://node.example.org", { token: "token" });
    console.log((await client.call("net.peers", {})).seen);
    for await (const { event } of client.subscribe({ topic: "blocks" }, { fromHeight: 1n })) {
      console.log(event.name);
      break;
    }
    await new Client("https://other.example.org").head().catch((error) => console.log(error.cause.code));`;
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: join(directory, "cert.pem") };
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], { env });

  assert.equal(stdout, "node.example.org Bearer token undefined\nfirst\nERR_TLS_CERT_ALTNAME_INVALID\n");
  assert.equal(proxy.tunnels[0]?.url, "node.example.org:443");
  assert.equal(proxy.tunnels[0]?.headers["proxy-authorization"], "Basic bWU6c2VjcmV0");
  assert.equal(proxy.tunnels[0]?.headers.authorization, undefined);
});
