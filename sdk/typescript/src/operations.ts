import type { DescMessage, MessageInitShape } from "@bufbuild/protobuf";
import { blake3 } from "@noble/hashes/blake3.js";
import { requireBytes, requireObject, requireText } from "./arguments.js";
import { fromHex, join, sized, uint } from "./bytes.js";
import { FormatError, messageOf, wellFormed } from "./errors.js";
import { CallSchema as ApprovalsCall } from "./gen/quorate/approvals_pb.js";
import { CallSchema as KvCall } from "./gen/quorate/kv_pb.js";
import { CallSchema as LogCall } from "./gen/quorate/log_v3_pb.js";
import { CallSchema as MembersCall, Role } from "./gen/quorate/members_pb.js";
import { CallSchema as QuorumCall } from "./gen/quorate/quorum_pb.js";
import { requireGenesis, type Genesis } from "./genesis.js";
import { addressOf, requireSigner, signWith, type Signer } from "./keys.js";
import { encode, requireFieldTypes, requireSchema } from "./protobuf.js";

/** An encoded call of a module. */
export interface Operation {
  readonly module: string;
  readonly call: Uint8Array;
}

/** A call of any module, given the schema that protobuf-es generates for its call message. */
export function operation<D extends DescMessage>(module: string, schema: D, call: MessageInitShape<D>): Operation {
  requireText("the module", module);
  requireSchema(schema);
  requireFieldTypes(schema, call);
  try {
    return { module, call: encode(schema, call) };
  } catch (cause) {
    const remedy = "pass one object with the fields of its .proto file";
    throw new FormatError(`invalid call of ${module}: ${remedy} (${messageOf(cause)})`, { cause });
  }
}

type Kinds<D extends DescMessage> =
  MessageInitShape<D> extends { kind?: infer K } ? Extract<K, { case: string; value: unknown }> : never;

/** A function for each member of a call's `oneof kind`. */
type Calls<D extends DescMessage> = { [K in Kinds<D> as K["case"]]: (value: K["value"]) => Operation };

function callsOf<D extends DescMessage>(module: string, schema: D): Calls<D> {
  const calls = schema.fields.map(({ localName }) => [
    localName,
    (value: unknown) => operation<DescMessage>(module, schema, { kind: { case: localName, value } }),
  ]);
  return Object.fromEntries(calls);
}

/** The operations of kv.proto, such as `kv.put({ key, value })`. */
export const kv = callsOf("kv", KvCall);

/**
 * The operations of log_v3.proto, such as `log.append({ log, data, id, ifIndex, ifRevision })`,
 * `log.trim({ log, before })` and `log.share({ log, writers, retentionMillis, expire })`. Version 1 of the module fails
 * `share` and `ifRevision` with `MALFORMED_OPERATION`, and accepts the rest. `batch`, `openProducer`, keys, headers and
 * ids of more than 64 bytes need version 3.
 */
export const log = callsOf("log", LogCall);

/** The operations of quorum.proto, such as `quorum.vote({ instanceId, decision, value })`. */
export const quorum = callsOf("quorum", QuorumCall);

/** The operations of approvals.proto, such as `approvals.publish(version)`. For statements, see `statementOperation`. */
export const approvals = callsOf("approvals", ApprovalsCall);

/** The operations of members.proto, which an operator key signs. */
export const members = callsOf("members", MembersCall);

/**
 * The `proof` with which `system.register` or `members.registerInstance` makes this key an instance of a member.
 * @param owner - the member's current owner key or its address, which is `member.owner` of `member.get`
 */
export async function proveInstanceKey(signer: Signer, member: string, owner: Uint8Array): Promise<Uint8Array> {
  requireSigner(signer);
  requireBytes("the owner", owner);
  return signWith(
    signer,
    join("quorate.possession.v1", sized(member, 1), sized(addressOf(owner), 1), uint(Role.INSTANCE, 1)),
  );
}

/** The commitment for `quorum.commit`, from the argument of the later `quorum.reveal`. Keep that secret until then. */
export function ballotCommitment(
  genesis: Genesis,
  vote: { decision: string; instanceId: string; value: string; nonce: Uint8Array },
): Uint8Array {
  requireGenesis(genesis);
  requireObject("the vote", vote);
  requireBytes("the nonce", vote.nonce);
  wellFormed(vote.nonce.length === 32, "the nonce must be 32 random bytes");
  const fields = [
    "quorate.ballot.v1",
    fromHex(genesis.chainId),
    vote.decision,
    vote.instanceId,
    vote.value,
    vote.nonce,
  ];
  return blake3(join(...fields.map((field) => sized(field, 4))));
}
