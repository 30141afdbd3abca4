import assert from "node:assert/strict";
import { hash, randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import * as quorate from "@quorate/client";
import { Choice, kv, quorum, type Operation, type SchemeName, type Signer } from "@quorate/client";
import { InstanceSchema } from "@quorate/client/proto/members";
import { register } from "../examples/register.js";
import { node, serve } from "./servers.js";
import { env } from "./support.js";

const urls = env("QUORATE_RPC").split(",");
const writer = new quorate.Client(urls[0]!);
const reader = new quorate.Client(urls.at(-1)!);
const genesis = quorate.parseGenesis(readFileSync(env("QUORATE_GENESIS")));
const value = Uint8Array.of(1, 2, 3);

const newInstance = (scheme?: SchemeName) => register(writer, `ts-${randomUUID()}`, ["ts-"], scheme);
const { member, signer: sender } = await newInstance();
const unique = () => `${member}/ts-${randomUUID()}`;
const newSigner = (scheme: SchemeName) => quorate.createSigner(scheme, quorate.generateSeed(scheme));

/** Returns once the reader has the transaction's block too. */
async function send(signer: Signer, ...operations: Operation[]) {
  const transaction = await quorate.signTransaction(genesis, signer, {
    operations,
    expiryMillis: await writer.expiry(),
  });
  await writer.submit(transaction);
  const answer = await reader.wait(transaction, { waitMillis: 60_000 });
  assert.ok("height" in answer, answer.status);
  return { transaction, answer };
}

/** A stale read suffices after `send`, and is not refused on a slow machine. */
function fetchReceipt(about: quorate.About, pin?: quorate.Pin) {
  return reader.receipt(about, { pin, consistency: "stale" });
}

for (const scheme of ["ed25519", "ml-dsa-65", "ed25519+ml-dsa-65"] as const) {
  const key = unique();
  if (scheme === "ed25519" || genesis.schemes.includes(scheme)) {
    test(`${scheme} writes a key`, async () => {
      const { signer } = await newInstance(scheme);
      await send(signer, kv.put({ key, value }));
      const { entry } = quorate.verifyKey(genesis, await fetchReceipt({ key }), key);
      assert.deepEqual(entry?.value, value);
      assert.deepEqual(entry?.owner, quorate.addressOf(signer.publicKey));
    });
  } else {
    test(`${scheme} is not of this chain, so both client and node refuse it`, async () => {
      const signer = newSigner(scheme);
      const content = { operations: [kv.put({ key, value })], expiryMillis: await writer.expiry() };
      await assert.rejects(quorate.signTransaction(genesis, signer, content), quorate.UnsupportedSchemeError);
      const forced = await quorate.signTransaction({ ...genesis, schemes: [scheme] }, signer, content);
      await assert.rejects(writer.submit(forced), { code: quorate.RpcCode.TRANSACTION_REFUSED, transient: false });
    });
  }
}

test("a transaction executes once, and its receipt proves no other", async () => {
  const { transaction, answer } = await send(sender, kv.put({ key: unique(), value }));
  assert.deepEqual(await writer.submit(transaction), answer);
  const receipt = await fetchReceipt({ tx: transaction.id });
  const { block, ...outcome } = quorate.verifyTransaction(genesis, receipt, transaction);
  assert.equal(outcome.status, "succeeded");
  assert.deepEqual({ ...outcome, height: block.height }, answer);
  assert.throws(() => quorate.verifyTransaction(genesis, receipt, { id: "00".repeat(32) }), { check: "claim" });
});

test("requests and a subscription move to another node when the first becomes unreachable", async (t) => {
  const sockets: Socket[] = [];
  const { hostname, port } = new URL(urls[0]!);
  const proxy = createServer((socket) => {
    const upstream = connect(Number(port), hostname);
    for (const each of [socket, upstream]) sockets.push(each.on("error", () => {}));
    socket.pipe(upstream).pipe(socket);
  }).listen(0, "127.0.0.1");
  await once(proxy, "listening");
  const cut = () => {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  };
  t.after(cut);
  const nodes = [`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, urls.at(-1)!];
  const [submitter, follower] = [new quorate.Client(nodes), new quorate.Client(nodes)];
  const { signer } = await newInstance();
  const submitted: string[] = [];
  async function submit() {
    const content = { operations: [], expiryMillis: await writer.expiry() };
    const transaction = await quorate.signTransaction(genesis, signer, content);
    assert.equal((await submitter.submit(transaction, { waitMillis: 60_000 })).status, "succeeded");
    submitted.push(transaction.id);
  }

  await submit();
  const streamed: unknown[] = [];
  const done = new AbortController();
  const onProgress = ({ node }: quorate.Progress) => streamed.length === 2 && done.abort(new Error(node));
  const filter = { topic: "transactions", sender: signer.publicKey } as const;
  await assert.rejects(
    async () => {
      for await (const { event } of follower.subscribe(filter, { fromHeight: 1n, onProgress, signal: done.signal })) {
        if (streamed.push(event.txId) > 1) continue;
        cut();
        await submit();
      }
    },
    { message: new URL(nodes[1]!).href },
  );
  assert.deepEqual(streamed, submitted);
});

test("a receipt proves the sender and operations if it is asked to", async () => {
  const operation = kv.put({ key: unique(), value });
  const { transaction } = await send(sender, operation);
  const receipt = await fetchReceipt({ tx: transaction.id, content: true });
  const proven = quorate.verifyTransactionContent(genesis, receipt, transaction);
  assert.equal(quorate.toHex(proven.sender), quorate.toHex(quorate.addressOf(sender.publicKey)));
  assert.deepEqual(proven.operations, [operation]);
});

test("a failure is proven", async () => {
  const { transaction, answer } = await send(sender, kv.delete({ key: unique() }));
  const proven = quorate.verifyTransaction(genesis, await fetchReceipt({ tx: transaction.id }), transaction);
  assert.equal(answer.status === "failed" && answer.code, "NO_SUCH_KEY");
  assert.equal(proven.status === "failed" && proven.failure.code, "NO_SUCH_KEY");
});

test("an expired transaction is proven never to execute, for its own expiry only", async () => {
  // The proof is available from two to ten minutes after the expiry.
  const expiryMillis = (await reader.head()).timeMillis - 180_000n;
  const { id } = await quorate.signTransaction(genesis, sender, { operations: [], expiryMillis });
  const receipt = await fetchReceipt({ tx: id, expiryMillis });
  assert.equal(quorate.verifyTransaction(genesis, receipt, { id, expiryMillis }).status, "expired");
  assert.throws(() => quorate.verifyTransaction(genesis, receipt, { id, expiryMillis: 1n }), { check: "claim" });
});

test("an absent key is proven, and says nothing about another key or table", async () => {
  const key = unique();
  const receipt = await fetchReceipt({ key });
  const instance = { table: "members/instances", key, schema: InstanceSchema };
  assert.equal(quorate.verifyKey(genesis, receipt, key).entry, undefined);
  assert.equal((await reader.getVerified(genesis, key)).entry, undefined);
  assert.throws(() => quorate.verifyKey(genesis, receipt, "other"), { check: "claim" });
  assert.throws(() => quorate.verifyEntry(genesis, receipt, instance), { check: "claim" });
  assert.throws(() => quorate.verifyDecision(genesis, receipt, key), { check: "claim" });
});

test("an entry of a table is proven from a pin", async () => {
  const pin = await reader.head();
  const { instanceId, signer } = await newInstance();
  const about = { table: "members/instances", key: instanceId };
  // An empty transaction waits until the reader has the registration.
  await send(signer);
  const receipt = await fetchReceipt(about, pin);
  const verify = (pin: quorate.Pin) => quorate.verifyEntry(genesis, receipt, { ...about, schema: InstanceSchema }, pin);
  assert.deepEqual(verify(pin).entry?.key, signer.publicKey);
  assert.throws(() => verify({ ...pin, id: pin.parent }), quorate.ReceiptRefusedError);
});

test("a log is appended to, followed at another node, proven and trimmed", async (t) => {
  // After a failure, a follower that still waits would keep the process alive.
  const done = new AbortController();
  t.after(() => done.abort());
  const log = unique();
  const options = { fromIndex: 1n, consistency: "stale", signal: done.signal } as const;
  const verified = { ...options, verify: { genesis } };
  assert.deepEqual((await reader.readLog(log, verified)).entries, []);
  const follower = reader.followLog(log, verified);
  const first = follower.next();

  const large = new Uint8Array(56 * 1024).fill(255);
  for (const [data, given, expected] of [
    [large, { id: "a" }, { outcome: "appended", index: 1n }],
    [large, { id: "a" }, { outcome: "repeated", index: 1n }],
    ["other", { id: "a" }, { outcome: "conflict", conflictIndex: 1n }],
    ["late", { ifIndex: 1n }, { outcome: "unmet", nextIndex: 2n }],
  ] as const) {
    const { height, txId, created, id, ...outcome } = await writer.appendLog(log, data, given);
    assert.deepEqual(outcome, expected);
    assert.equal(created ?? false, expected.outcome === "appended");
  }
  await send(sender, quorate.log.append({ log, data: value, ifIndex: 2n }));

  const { entries } = await reader.readLog(log, options);
  assert.deepEqual(
    entries.map(({ data }) => data),
    [large, value],
  );
  assert.deepEqual([(await first).value, (await follower.next()).value], entries);
  assert.deepEqual((await reader.readLog(log, verified)).entries, entries);

  const [one, two] = entries.map(({ position }) => position) as [string, string];
  for (const verify of [undefined, { genesis }]) {
    const common = { verify, consistency: "stale", signal: done.signal } as const;
    const read = (after: string) => reader.readLog(log, { ...common, after });
    assert.deepEqual([(await read(one)).entries, (await read(two)).entries], [entries.slice(1), []]);
    await assert.rejects(read(one.replace(":1:", ":2:")), quorate.HistoryChangedError);
    await assert.rejects(read(two.replace(":2:", ":1:")), quorate.HistoryChangedError);
    await assert.rejects(read(two.replace(":2:", ":3:")), quorate.BehindPositionError);
    assert.deepEqual((await reader.followLog(log, { ...common, last: 1 }).next()).value, entries[1]);
  }

  await writer.call("log.trim", { log, before: 2n });
  await assert.rejects(
    writer.followLog(log, verified).next(),
    ({ data }: quorate.RpcError) => data.code === "TRIMMED" && data.oldest === 2n,
  );
});

test("with a genesis, many appends are proven, and so are repetitions, refusals and deleted entries", async () => {
  const client = new quorate.Client(urls[0]!, { genesis });
  const log = unique();
  const entries = Array.from({ length: 900 }, (_, i) => ({ id: `${i}`, data: `entry ${i}` }));
  const expected = (status: string) => entries.map((_, i) => `${status} ${i + 1}`);
  const append = async () => (await client.appendAll(log, entries)).map(({ status, index }) => `${status} ${index}`);
  assert.deepEqual(await append(), expected("appended"));
  assert.deepEqual(await append(), expected("repeated"));
  assert.equal(await client.findInLog(log, "7", { member }), 8n);
  assert.equal((await client.appendLog(log, "other", { id: "7" })).outcome, "conflict");
  assert.equal((await client.appendLog(log, "late", { id: "late", ifIndex: 1n })).outcome, "unmet");
  assert.equal((await client.appendLog(log, "entry 7", { id: "7", ifIndex: 1n })).outcome, "repeated");
  assert.equal((await client.appendLog(log, "")).outcome, "appended");
  const stopped = await client
    .appendAll(log, [
      { id: "new", data: "" },
      { id: "7", data: "" },
    ])
    .catch((error) => error);
  assert.deepEqual(
    stopped.outcomes.map(({ status }: quorate.AppendOutcome) => status),
    ["appended", "conflict"],
  );

  // The second call has two transactions, whose receipts must now prove what the log no longer has.
  while ((await client.logTerms(log)).oldest < 800n) await client.call("log.trim", { log, before: 800n });
  assert.deepEqual(await append(), expected("repeated"));
});

test("no repetition hides that a larger call was appended out of order", async (t) => {
  const { url } = await serve(t, async (request, response) => {
    const { method, params } = (await json(request)) as { method: string; params: quorate.JsonObject };
    const reverse = ({ entries }: quorate.JsonObject) => Array.isArray(entries) && entries.reverse();
    const isLarge = Array.isArray(params?.entries) && params.entries.length > 1;
    if (isLarge) reverse(params);
    const result = (await writer.call(method, params)) as quorate.JsonObject;
    if (isLarge) reverse(result);
    response.end(quorate.stringifyJson({ result }));
  });
  const entries = ["1", "2", "3"].map((id) => ({ id, data: "x".repeat(30_000) }));
  await assert.rejects(new quorate.Client(url, { genesis }).appendAll(unique(), entries), {
    name: "IncompleteAppendError",
    message: /1 of 3 entries .* not in the order/,
  });
});

test("an append is not proven if a node in between drops it, or changes its result", async (t) => {
  const log = unique();
  const { height, txId } = await writer.appendLog(log, "first", { id: "a" });
  for (const lie of [
    { outcome: "appended", index: 1 },
    { outcome: "appended", index: 2 },
    { outcome: "conflict", conflictIndex: 1 },
    { outcome: "unmet", nextIndex: 2 },
  ]) {
    const { url } = await serve(t, async (request, response) => {
      const { method, params } = (await json(request)) as { method: string; params: quorate.JsonObject };
      const result = method === "log.append" ? { ...lie, height, txId } : await writer.call(method, params);
      response.end(quorate.stringifyJson({ result }));
    });
    await assert.rejects(
      new quorate.Client(url, { genesis }).appendLog(log, "second", { id: "b" }),
      ({ cause, outcomeUnknown }: quorate.UnprovenAppendError) =>
        outcomeUnknown && cause instanceof quorate.ReceiptRefusedError,
    );
  }
});

const textOf = (data: Uint8Array) => new TextDecoder().decode(data);

test("entries without ids arrive once and in order across a lost answer and a failover", async (t) => {
  let batches = 0;
  const { url } = await node<quorate.JsonObject>(t, async (method, params) => {
    const isLost = method === "log.appendBatch" && ++batches > 1;
    const result = await writer.call(method, params);
    return isLost ? undefined : JSON.parse(quorate.stringifyJson({ result }));
  });
  const client = new quorate.Client([url, urls[0]!], { genesis });
  const log = unique();
  const entries = Array.from({ length: 1000 }, (_, i) => ({ data: `entry ${i}` }));
  const outcomes = await client.appendAll(log, entries);
  assert.ok(outcomes.some(({ status }) => status === "repeated"));
  const read = await client.readLog(log, { fromIndex: 1n, limit: 2000 });
  assert.deepEqual(
    read.entries.map(({ index, id, data }) => [index, id, textOf(data)]),
    outcomes.map(({ index, id }, i) => [index, id, entries[i]!.data]),
  );

  const { id } = outcomes[7]!;
  assert.equal(await client.findInLog(log, id, { member }), 8n);
  assert.equal((await client.appendLog(log, "entry 7", { id })).outcome, "repeated");
  assert.equal((await client.appendLog(log, "other", { id })).outcome, "conflict");
  // Another process seals the producer, by the id of its next entry.
  const next = id.replace(/8$/, "1001");
  await writer.appendLog(log, "next", { id: next });
  const again = await client.appendLog(log, "next");
  assert.deepEqual([again.outcome, again.id], ["repeated", next]);
});

test("a named producer resumes after its last number, and fences the earlier process", async () => {
  const client = new quorate.Client(urls[0]!, { genesis });
  const log = unique();
  const numbered = (...numbers: bigint[]) => numbers.map((sequence) => ({ sequence, data: `row ${sequence}` }));
  const first = await client.openProducer(log, "import");
  await Promise.all([first.appendAll(numbered(3n, 4n)), first.appendAll(numbered(9n))]);
  await assert.rejects(first.appendAll(numbered(9n)), quorate.FormatError);
  const second = await client.openProducer(log, "import");
  assert.deepEqual([first.lastSequence, second.lastSequence], [9n, 9n]);
  await assert.rejects(
    first.appendAll(numbered(10n)),
    ({ cause }: { cause: quorate.RpcError }) => cause.data.code === "PRODUCER_FENCED",
  );
  await assert.rejects(first.appendAll(numbered(11n)), /open it again/);
  await second.appendAll(numbered(12n));
  const { entries } = await client.readLog(log, { fromIndex: 1n });
  assert.deepEqual(
    entries.map(({ producer, sequence }) => `${producer} ${sequence}`),
    ["import 3", "import 4", "import 9", "import 12"],
  );
});

test("keys and headers are appended, and read by key with and without proof", async () => {
  const client = new quorate.Client(urls[0]!, { genesis });
  const log = unique();
  const binary = new Uint8Array(40).fill(255);
  const headers = [
    { name: "type", value: "shipped" },
    { name: "type", value: binary },
  ];
  const id = "i".repeat(256);
  await client.appendLog(log, "one", { entryKey: binary, headers });
  await client.appendAll(log, [
    { data: "two", entryKey: "other" },
    { id, data: "three", entryKey: binary },
  ]);
  assert.equal((await client.appendLog(log, "three", { id, entryKey: binary, headers })).outcome, "conflict");
  const { entries, next } = await client.readLog(log, { entryKey: binary });
  assert.deepEqual([entries.map(({ data }) => textOf(data)), next], [["one", "three"], 4n]);
  assert.deepEqual(entries[0]!.headers?.[1], headers[1]);
  assert.deepEqual((await client.readLog(log, { entryKey: binary, verify: false })).entries, entries);
  assert.deepEqual((await client.readLog(log, { entryKey: "other", fromIndex: 3n })).entries, []);
});

/** Passes a call on to a node. */
async function forward(url: string, method: string, params: quorate.JsonObject, token?: string): Promise<object> {
  const answer = await fetch(url, {
    method: "POST",
    headers: { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
  });
  return { ...((await answer.json()) as object), id: undefined };
}

test("a token for one private log appends, reads and proves, and a wrong node gets no text", async (t) => {
  const [instanceId, token] = [`ts-${randomUUID()}`, randomBytes(32).toString("hex")];
  const log = `${member}/+${instanceId}`;
  await writer.call("log.share", { log, writers: [], retentionMillis: 1n });
  await writer.call("system.register", { instanceId, prefixes: [`+${instanceId}`] });
  await writer.call("token.create", { name: instanceId, sha256: hash("sha256", token), scopes: [`append:${log}`] });
  await send(sender);
  const seen: string[] = [];
  const wrong = await node<quorate.JsonObject>(t, (method, params) => {
    seen.push(method);
    return forward(urls.at(-1)!, method, params);
  });
  let trimBefore: bigint | undefined;
  const right = await node<quorate.JsonObject>(t, async (method, params) => {
    const answer = await forward(urls[0]!, method, params, token);
    if (trimBefore && method.startsWith("log.append")) await writer.call("log.trim", { log, before: trimBefore });
    return answer;
  });
  // On a chain of one validator, there is no node of another member.
  const client = new quorate.Client(urls.length > 1 ? [wrong.url, right.url] : right.url, { genesis });
  await assert.rejects(right.client.call("member.list"), { code: quorate.RpcCode.PERMISSION_DENIED });

  const content = { id: "1", entryKey: "a", headers: [{ name: "type", value }] };
  assert.equal((await client.appendLog(log, "one", content)).outcome, "appended");
  assert.deepEqual(
    seen.filter((method) => method.startsWith("log.")),
    urls.length > 1 ? ["log.get"] : [],
  );
  assert.equal((await client.appendLog(log, "one", content)).outcome, "repeated");
  assert.equal((await client.appendLog(log, "other", content)).outcome, "conflict");
  assert.equal((await client.appendLog(log, "late", { ifIndex: 1n })).outcome, "unmet");
  await client.appendLog(log, "two");
  await (await client.openProducer(log, "import")).appendAll([{ sequence: 7n, data: "three", entryKey: "a" }]);
  assert.equal((await client.openProducer(log, "import")).lastSequence, 7n);
  assert.equal(await client.findInLog(log, "1", { member }), 1n);

  const texts = ({ entries }: quorate.LogRange) => entries.map(({ data }) => Buffer.from(data).toString());
  for (const verify of [undefined, false] as const) {
    assert.deepEqual(texts(await client.readLog(log, { fromIndex: 1n, waitMillis: 1, verify })), [
      "one",
      "two",
      "three",
    ]);
    assert.deepEqual(texts(await client.readLog(log, { entryKey: "a", waitMillis: 1, verify })), ["one", "three"]);
    assert.deepEqual((await client.followLog(log, { last: 3, verify }).next()).value?.headers, content.headers);
  }

  trimBefore = 5n;
  assert.equal((await client.appendLog(log, "deleted", { id: "4" })).outcome, "appended");
  trimBefore = 6n;
  assert.equal((await client.appendAll(log, [{ data: "deleted", entryKey: "a" }]))[0]?.index, 5n);
  await assert.rejects(client.readLog(log, { fromIndex: 1n }), { oldest: 6n });
});

test("the transaction proves the numbered entries that are deleted before their proof", async (t) => {
  const log = unique();
  const { url } = await node<quorate.JsonObject>(t, async (method, params) => {
    const answer = await forward(urls[0]!, method, params);
    if (method === "log.appendBatch") await writer.call("log.trim", { log, before: 3n });
    return answer;
  });
  const entries = ["a", "b", "c"].map((data) => ({ data, entryKey: data }));
  assert.equal((await new quorate.Client(url, { genesis }).appendAll(log, entries)).at(-1)?.index, 3n);
});

test("an append demands the revision of a log's terms", async () => {
  const log = unique();
  const { revision } = await writer.call("log.share", { log, writers: [], retentionMillis: 60_000 });
  assert.equal(revision, 1n);
  assert.equal((await writer.logTerms(log)).retentionMillis, 60_000n);
  // With several nodes, the client first asks for the member.
  const client = new quorate.Client([urls[0]!, urls[0]!]);
  assert.equal((await client.appendLog(log, "x", { id: "a", ifRevision: 1n })).outcome, "appended");
  await assert.rejects(
    client.appendLog(log, "x", { id: "b", ifRevision: 2n }),
    ({ data, outcomeUnknown }: quorate.RpcError) => data.code === "TERMS_CHANGED" && !outcomeUnknown,
  );
});

test("a decision is streamed and proven", async () => {
  const { instanceId, signer } = await newInstance();
  const topic = unique();
  const electorate = { case: "listed" as const, value: { ids: [instanceId] } };
  const { answer } = await send(sender, quorum.open({ decision: topic, electorate }));

  const filter = { topic: "decisions", decision: topic } as const;
  const seen: quorate.Notification[] = [];
  for await (const notification of reader.subscribe(filter, { fromHeight: answer.height, bufferSize: 1 })) {
    seen.push(notification);
    if (seen.length === 1) await send(signer, quorum.vote({ instanceId, decision: topic, value: "soup" }));
    if (seen.length === 3) break;
  }
  const names = seen.map(({ event }) => event.name);
  assert.deepEqual(names, ["quorum.decision.opened", "quorum.vote.cast", "quorum.decision.made"]);
  for await (const resumed of reader.subscribe(filter, { after: seen[1]! })) {
    assert.deepEqual(resumed, seen[2]);
    break;
  }

  const receipt = await fetchReceipt({ decision: topic });
  assert.equal(quorate.verifyDecision(genesis, receipt, topic).decision?.unapprovedResult, "soup");
  assert.throws(() => quorate.verifyDecision(genesis, receipt, "other"), { check: "claim" });
});

const { chainId } = genesis;
const subjects = [quorate.subjectOf("app.tar.gz", "version 1")];

function versionOf(policy: string, ann: Signer, pipeline: Signer) {
  const person = (name: string, { publicKey }: Signer) => ({ name, keys: [quorate.policyKey(publicKey)] });
  return {
    chain: quorate.fromHex(chainId),
    policy,
    number: 1,
    groups: [{ name: "reviewers", member, people: [person("ann", ann)] }],
    requesters: [{ person: person("pipeline", pipeline), member }],
    minGroups: 1,
    perGroup: 1,
    amendmentGroups: 1,
  };
}

function openingOf(version: ReturnType<typeof versionOf>, next?: ReturnType<typeof versionOf>) {
  return {
    id: { name: { policy: version.policy, name: "release", amendment: !!next }, number: 1 },
    version: quorate.fromHex(quorate.policyPin(version)),
    signer: "pipeline",
    deadline: (BigInt(Date.now()) / 1000n + 3600n) * 1000n,
    kind: next ? { case: "nextVersion" as const, value: next } : { case: "request" as const, value: { subjects } },
  };
}

async function relay(signer: Signer, statement: quorate.Statement): Promise<void> {
  await writer.relay(statement, await quorate.signStatement(signer, statement));
}

async function verifyRelease(policy: string) {
  // An empty transaction waits until the reader has all that was relayed.
  await send(sender);
  const query = { policy, request: "release" };
  const result = quorate.verifyRequest(genesis, await fetchReceipt(query), { ...query, subjects });
  assert.ok(!result.cause, result.reason);
  return result;
}

for (const scheme of new Set(["ed25519", ...genesis.schemes] as SchemeName[])) {
  test(`${scheme} amends a policy, and opens, approves, withdraws and cancels under the new version`, async () => {
    const [oldKey, newKey, pipeline] = [newSigner(scheme), newSigner(scheme), newSigner(scheme)];
    const first = versionOf(unique(), oldKey, pipeline);
    const pin = quorate.policyPin(first);
    const second = { ...versionOf(first.policy, newKey, pipeline), number: 2, previous: quorate.fromHex(pin) };
    const approval = { signer: "ann", number: 1, choice: Choice.APPROVE, comment: "rebuilt" };
    await writer.publishPolicy(first);
    const amendment = { chainId, opening: openingOf(first, second) };
    await relay(pipeline, { ...amendment, action: "opening" });
    for (const key of [oldKey, newKey]) await relay(key, { ...amendment, action: "vote", vote: approval });

    const request = { chainId, opening: openingOf(second) };
    await relay(pipeline, { ...request, action: "opening" });
    assert.deepEqual((await verifyRelease(pin)).missing, ["ann"]);

    const statement = { ...request, action: "vote", vote: approval } as const;
    await send(sender, quorate.statementOperation(statement, await quorate.signStatement(newKey, statement)));
    const { approved, attempt } = await verifyRelease(pin);
    assert.deepEqual([approved, attempt.votes[0]?.vote.comment], [true, "rebuilt"]);

    const withdrawal = { signer: "ann", number: quorate.nextVoteNumber(attempt, "ann"), choice: Choice.WITHDRAW };
    await relay(newKey, { chainId, opening: attempt.opening, action: "vote", vote: withdrawal });
    assert.deepEqual([withdrawal.number, (await verifyRelease(pin)).status], [2, "WAITING"]);

    await relay(pipeline, { ...request, action: "cancellation" });
    assert.equal((await verifyRelease(pin)).status, "CANCELLED");
  });
}
