// client.md, Tokens that change.
import assert from "node:assert/strict";
import { mkdtempSync, renameSync, rmSync, symlinkSync, unlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { Client, type ClientOptions } from "@quorate/client";
import { answer, serve } from "../servers.js";

const LONGEST = "x".repeat(16_384);

/** Gives a function that makes a call, and returns the token that the node has received. */
async function witness(t: TestContext, options: ClientOptions): Promise<() => Promise<unknown>> {
  const { client } = await serve(
    t,
    (request, response) =>
      answer({ result: { token: request.headers.authorization?.replace("Bearer ", "") } })(request, response),
    options,
  );
  return async () => (await client.call("any")).token;
}

const denial = (reason: string) => ({ kind: "denied", unsent: true, message: new RegExp(`^(?!.*xxxx).*${reason}`) });

test("a token file is followed, and only the absence of a token keeps the last one", async (t) => {
  const volume = mkdtempSync(join(tmpdir(), "quorate-token-"));
  t.after(() => rmSync(volume, { recursive: true }));
  const [tokenFile, data] = [join(volume, "token"), join(volume, "..data")];
  /** Replaces the token as Kubernetes does in a projected volume. */
  function project(token: string): void {
    const version = mkdtempSync(join(volume, "version"));
    writeFileSync(join(version, "token"), token);
    symlinkSync(version, `${data}_new`);
    renameSync(`${data}_new`, data);
  }
  symlinkSync("..data/token", tokenFile);
  const sent = await witness(t, { tokenFile });
  for (const text of ["\uFEFFfirst", `${LONGEST}\r\n`, "\n"]) {
    project(text);
    assert.equal(await sent(), text.trim() || LONGEST);
  }
  unlinkSync(data);
  assert.equal(await sent(), LONGEST);
  const unusable = { "more than 16384": `${LONGEST}x`, "65536 bytes": LONGEST.repeat(5), "one word": "Bearer xxxx" };
  for (const [reason, text] of Object.entries(unusable)) {
    project(text);
    await assert.rejects(sent(), denial(reason));
  }
  project("last");
  assert.equal(await sent(), "last");
});

test("a token in place of a path is in no error", async (t) => {
  await assert.rejects((await witness(t, { tokenFile: "xxxx" }))(), denial("ENOENT"));
});

test("a token function is asked for each request", async (t) => {
  const tokens = ["first\n", Promise.resolve(LONGEST), `${LONGEST}x`, ""];
  const sent = await witness(t, { token: () => tokens.shift() ?? Promise.reject(new Error("the issuer is down")) });
  assert.deepEqual([await sent(), await sent()], ["first", LONGEST]);
  for (const reason of ["more than 16384", "empty", "the issuer is down"]) await assert.rejects(sent(), denial(reason));
});

test("the timeout and a signal end the wait for a token", async (t) => {
  const { url, client } = await serve(t, undefined, { token: () => new Promise(() => {}), timeoutMillis: 10 });
  await assert.rejects(client.call("any"), denial("no token in 10 ms"));
  const patient = new Client({ url, token: () => new Promise(() => {}) });
  await assert.rejects(patient.call("any", {}, { signal: AbortSignal.timeout(10) }), { name: "TimeoutError" });
});

test("a client is not created with a token that it must not send", () => {
  const url = "https://node.example";
  assert.throws(() => new Client(url, { token: `${LONGEST}x` }), /more than 16384/);
  assert.throws(() => new Client(url, { token: "secret", tokenFile: "token" }), /not both/);
  for (const source of [{ token: () => "secret" }, { tokenFile: "token" }]) {
    assert.throws(() => new Client("http://node.example", source), /unencrypted/);
    assert.throws(() => new Client([url, url], source), /for one node/);
  }
});
