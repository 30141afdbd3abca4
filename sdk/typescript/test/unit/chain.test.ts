// rpc.md, Naming the chain.
import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, RpcCode } from "@quorate/client";
import { answer, serve } from "../servers.js";
import { genesisNamed } from "../support.js";

const genesis = genesisNamed("basic");
const OTHER = "ab".repeat(32);
const REFUSED = { code: RpcCode.CHAIN_MISMATCH, outcomeUnknown: false, transient: false };

/** A node that answers every call that does not name another chain with an empty result. */
function nodeOf(t: TestContext, chainId: string) {
  return serve(t, (request, response) => {
    const named = new URL(request.url!, "http://node").searchParams.get("chainId") ?? chainId;
    const error = { code: RpcCode.CHAIN_MISMATCH, message: "another chain", data: { chainId } };
    answer(named === chainId ? { result: {} } : { error })(request, response);
  });
}

test("a client with a genesis calls only the nodes of that chain", async (t) => {
  const [other, own] = [await nodeOf(t, OTHER), await nodeOf(t, genesis.chainId)];
  const client = new Client(other.url, { genesis });
  await assert.rejects(client.appendLog("@shared", "a"), REFUSED);
  for (const method of ["kv.put", "kv.get", "token.revoke"]) await assert.rejects(client.call(method), REFUSED);
  assert.deepEqual(await new Client([other.url, own.url], { genesis }).call("kv.put"), {});
});

test("the genesis of a verified read counts for later writes", async (t) => {
  const reads: ((client: Client) => Promise<unknown>)[] = [
    (client) => client.getVerified(genesis, "alice/key"),
    (client) => client.readLog("@shared", { fromIndex: 1n, verify: { genesis } }),
    (client) => client.findInLog("@shared", "id", { member: "alice", verify: { genesis } }),
  ];
  for (const read of reads) {
    const { client } = await nodeOf(t, OTHER);
    assert.deepEqual(await client.call("kv.put"), {});
    await assert.rejects(read(client));
    await assert.rejects(client.call("kv.put"), REFUSED);
  }
});
