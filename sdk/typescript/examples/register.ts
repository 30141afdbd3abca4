// Gives a new key an instance of the node's member. A devnet lets every local caller do this.
// On a real network an operator does it once, and the program keeps its key: see ../README.md, Sign transactions.
import {
  createSigner,
  fromHex,
  generateSeed,
  proveInstanceKey,
  toHex,
  type Client,
  type SchemeName,
} from "@quorate/client";

/** Registers an instance that may write the names that begin with one of the prefixes. */
export async function register(client: Client, name: string, prefixes: string[] = [], scheme: SchemeName = "ed25519") {
  const signer = createSigner(scheme, generateSeed(scheme));
  const member = (await client.call("system.identity")).member as string;
  const { owner } = (await client.call("member.get", { name: member })).member as { owner: string };
  const proof = await proveInstanceKey(signer, member, fromHex(owner));
  const instanceId = `${member}/${name}`;
  await client.call("system.register", {
    instanceId,
    prefixes,
    publicKey: toHex(signer.publicKey),
    proof: toHex(proof),
  });
  return { member, instanceId, signer };
}
