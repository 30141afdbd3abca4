// The cases that all four clients share (sdk/input-cases.json). No test contacts a host that they name.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Client, FormatError, parseGenesis, parsePin } from "@quorate/client";
import { parsePosition, positionText } from "#internal/position";
import { proxyFor } from "#internal/rpc/proxy";
import { answer, serve } from "../servers.js";

type Form = Record<"before" | "lineEnd" | "after" | "encoding", string>;
type Environment = Record<string, string>;
type Text = { text: string; result?: string };

interface Sections {
  urls: { url: string; valid: boolean };
  tokensInClear: { url: string; sent: boolean; trustedNetwork?: boolean; environment?: Environment };
  proxyVariables: { url: string; environment: Environment; route?: string; login?: string; error?: string };
  noProxy: { url: string; list: string; route: string };
  forms: Form;
  tokens: Text;
  positions: Text;
  blocks: Text;
}

const SECTIONS: { [S in keyof Sections]: { cases: Sections[S][] } } = JSON.parse(
  readFileSync("../input-cases.json", "utf8"),
);
const TOKEN = "0123456789abcdef";

function eachCase<S extends keyof Sections>(
  name: string,
  section: S,
  run: (given: Sections[S], echo: string) => unknown,
) {
  test(name, async (t) => {
    const { url } = await serve(t, (request, response) =>
      answer({ result: { token: request.headers.authorization } })(request, response),
    );
    for (const given of SECTIONS[section].cases)
      await t.test(JSON.stringify(given), async () => void (await run(given, url)));
  });
}

function saved(text: string, { before, lineEnd, after }: Form): string {
  return before + text.replaceAll("\n", lineEnd) + after;
}

function file(text: string, form: Form): Buffer {
  const bytes = Buffer.from(saved(text, form), form.encoding === "UTF-8" ? "utf8" : "utf16le");
  return form.encoding === "UTF-16BE" ? bytes.swap16() : bytes;
}

async function sentToken(url: string, token: string): Promise<unknown> {
  return (await new Client(url, { token }).call("any")).token;
}

eachCase("URLs", "urls", ({ url, valid }) =>
  valid ? new Client(url) : assert.throws(() => new Client(url), FormatError),
);

eachCase("a token goes in clear only to loopback or a trusted network", "tokensInClear", (given) => {
  const { url, sent, trustedNetwork, environment } = given;
  const original = process.env;
  process.env = { ...environment };
  try {
    new Client(url);
    for (const create of [
      () => new Client(url, { token: TOKEN, trustedNetwork }),
      () => new Client(["https://first.example", { url, token: TOKEN }], { trustedNetwork }),
    ]) {
      const parts = [new URL(url).origin, "https://", "trustedNetwork", "QUORATE_CLIENT_TRUSTED_NETWORK"];
      if (sent) create();
      else
        assert.throws(create, (error) => error instanceof FormatError && parts.every((p) => error.message.includes(p)));
    }
  } finally {
    process.env = original;
  }
});

eachCase("the variables of proxies", "proxyVariables", ({ url, environment, route, login, error }) => {
  const choose = () => proxyFor(new URL(url), environment);
  if (error) return assert.throws(choose, ({ message }) => message.includes(error) && !message.includes("secret"));
  assert.equal(choose()?.name.split(" ")[2] ?? "direct", route);
  const headers = choose()?.route({}, new AbortController().signal).headers as Environment | undefined;
  assert.equal(headers?.["Proxy-Authorization"], login && `Basic ${btoa(login)}`);
});

eachCase("NO_PROXY", "noProxy", ({ url, list, route }) => {
  const choose = () => proxyFor(new URL(url), { HTTP_PROXY: "proxy", HTTPS_PROXY: "proxy", NO_PROXY: list });
  if (route === "error") assert.throws(choose, { kind: "denied", message: /^NO_PROXY has the entry/ });
  else assert.equal(choose() ? "proxy" : "direct", route);
});

eachCase("files and texts as people save them", "forms", async (form, echo) => {
  const text = readFileSync("../../config/chains/dev.json", "utf8").trim();
  const [genesis, token] = [file(text, form), file(TOKEN, form)];
  assert.deepEqual(parseGenesis(genesis), parseGenesis(text));
  if (form.encoding === "UTF-8") {
    assert.deepEqual(parseGenesis(genesis.toString()), parseGenesis(text));
    assert.equal(await sentToken(saved(echo, form), token.toString()), `Bearer ${TOKEN}`);
  } else {
    assert.throws(() => parseGenesis(genesis.toString()), /UTF-16/);
    await assert.rejects(sentToken(echo, token.toString()), /UTF-16/);
  }
});

eachCase("tokens", "tokens", async ({ text, result }, echo) => {
  if (result) return assert.equal(await sentToken(echo, text), `Bearer ${result}`);
  await assert.rejects(
    sentToken(echo, text),
    (error) => error instanceof FormatError && !error.message.includes(TOKEN),
  );
});

for (const [section, canonical] of [
  ["positions", (text: string) => positionText(parsePosition(text))],
  ["blocks", (text: string) => Object.values(parsePin(text)).join(":")],
] as const) {
  eachCase(section, section, ({ text, result }) => {
    for (const form of SECTIONS.forms.cases) {
      if (result) assert.equal(canonical(saved(text, form)), result);
      else assert.throws(() => canonical(saved(text, form)), FormatError);
    }
  });
}
