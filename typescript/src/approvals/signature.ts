// approvals.md, Keys and Signatures.
import { create } from "@bufbuild/protobuf";
import { requireText } from "../arguments.js";
import { fromHex, join, toHex, viewOf } from "../bytes.js";
import { FormatError, messageOf, wellFormed } from "../errors.js";
import { VoteSignatureSchema, type VoteSignature } from "../gen/quorate/quorum_pb.js";
import { addressOf, isValidSignature, publicKeyOf, signWith, type Scheme, type Signer } from "../keys.js";
import { decodeCanonical, encode, requireFieldTypes } from "../protobuf.js";
import {
  armor,
  decodeSshSignature,
  parseSshKey,
  signAsSsh,
  sshFingerprint,
  sshKeyLine,
  sshKeyOf,
  unarmor,
  type SshKey,
} from "../ssh.js";
import { statementText, type Statement } from "./statement.js";

/** A public key that signs statements. */
export interface VoterKey {
  /** The line of an SSH key, or the address of a post-quantum key in hex. Equal keys have equal texts. */
  readonly text: string;
  /** A short name for people, as `ssh-keygen -l` prints it for an SSH key. */
  readonly fingerprint: string;
  /** It is equal for SSH keys that differ only in their type or application, and so have the same secret. */
  readonly material: string;
}

export const NAMESPACE = "quorate-vote";
const TAG = "quorate.statement.v1";
const SSH_LABEL = "SSH SIGNATURE";
const OWN_LABEL = "QUORATE SIGNATURE";
const ADDRESS_BYTES = 34;
const MAX_BYTES = 4096;

function ofSsh(key: SshKey): VoterKey {
  return { text: sshKeyLine(key), fingerprint: sshFingerprint(key), material: toHex(key.point) };
}

/** One of our own keys, or its address. */
function ofOwn(key: Uint8Array): VoterKey {
  if (key.length === 32) return ofSsh(sshKeyOf(key));
  const problem = "a key is the line of an SSH public key, or a Quorate key or its address in hex";
  wellFormed(key.length >= ADDRESS_BYTES && key.length <= MAX_BYTES, problem);
  const address = addressOf(key);
  wellFormed(viewOf(address).getInt16(0) > ADDRESS_BYTES, problem);
  const text = toHex(address);
  return { text, fingerprint: text, material: text };
}

export function parseVoterKey(text: string): VoterKey {
  return text.length % 2 === 0 && /^[0-9a-f]+$/i.test(text) ? ofOwn(fromHex(text)) : ofSsh(parseSshKey(text));
}

/** Checks the form of a signature, and returns its key and the means to verify it with the schemes of genesis. */
export function readSignature({ kind }: VoteSignature): {
  key: VoterKey;
  verifies(text: string, schemes: Scheme[]): boolean;
} {
  wellFormed(kind.case, "the signature is missing");
  if (kind.case === "ssh") {
    const ssh = decodeSshSignature(kind.value);
    wellFormed(
      ssh.namespace === NAMESPACE,
      `the signature was made for another purpose: sign with ssh-keygen -Y sign -n ${NAMESPACE}`,
    );
    return { key: ofSsh(ssh.key), verifies: (text) => ssh.verifies(NAMESPACE, text) };
  }
  const { key, signature } = kind.value;
  wellFormed(key.length > ADDRESS_BYTES, "the signature is malformed: its key is too short to be post-quantum");
  wellFormed(signature.length >= 1 && signature.length <= MAX_BYTES, `a signature has 1 to ${MAX_BYTES} bytes`);
  return { key: ofOwn(key), verifies: (text, schemes) => isValidSignature(schemes, key, join(TAG, text), signature) };
}

/**
 * Signs a vote or a withdrawal. An Ed25519 key signs as `ssh-keygen` would.
 * @throws {@link FormatError} if a part of the statement is malformed
 */
export async function signStatement(signer: Signer, statement: Statement): Promise<VoteSignature> {
  const text = statementText(statement);
  if (signer.scheme === "ed25519") return sshSignature(await signAsSsh(signer, NAMESPACE, text));
  const value = { key: publicKeyOf(signer), signature: await signWith(signer, join(TAG, text)) };
  return create(VoteSignatureSchema, { kind: { case: "postQuantum", value } });
}

function sshSignature(value: Uint8Array): VoteSignature {
  return create(VoteSignatureSchema, { kind: { case: "ssh", value } });
}

/** The text form, which the RPC methods `system.quorum.relay_vote` and `system.quorum.relay_withdrawal` take. */
export function signatureText(signature: VoteSignature): string {
  requireFieldTypes(VoteSignatureSchema, signature);
  const { kind } = signature;
  return kind.case === "ssh" ? armor(SSH_LABEL, kind.value) : armor(OWN_LABEL, encode(VoteSignatureSchema, signature));
}

/**
 * Reads the text that `ssh-keygen -Y sign -n quorate-vote` or {@link signatureText} wrote. It checks only the form.
 * @throws {@link FormatError}
 */
export function parseSignature(text: string): VoteSignature {
  requireText("the text of a signature", text);
  try {
    const signature = text.includes(OWN_LABEL)
      ? decodeCanonical(VoteSignatureSchema, unarmor(OWN_LABEL, text))
      : sshSignature(unarmor(SSH_LABEL, text));
    readSignature(signature);
    return signature;
  } catch (cause) {
    throw new FormatError(messageOf(cause), { cause });
  }
}
