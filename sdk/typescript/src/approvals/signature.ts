// approvals.md, Keys and signatures.
import { create } from "@bufbuild/protobuf";
import { requireBytes, requireText } from "../arguments.js";
import { join, toHex, viewOf } from "../bytes.js";
import { FormatError, messageOf, wellFormed } from "../errors.js";
import { KeySchema, VoteSignatureSchema, type Key, type VoteSignature } from "../gen/quorate/approvals_pb.js";
import { addressOf, isValidSignature, publicKeyOf, signWith, type Scheme, type Signer } from "../keys.js";
import { decodeCanonical, encode, requireFieldTypes } from "../protobuf.js";
import {
  armor,
  decodeSshKey,
  decodeSshSignature,
  parseSshKey,
  signAsSsh,
  sshFingerprint,
  sshKeyLine,
  sshKeyOf,
  unarmor,
  type SshKey,
} from "../ssh.js";

/** A public key that signs statements. */
export interface VoterKey {
  /** The line of an SSH key, or the address of a post-quantum key in hex. Equal keys have equal texts. */
  readonly text: string;
  /** A short name for people, as `ssh-keygen -l` prints it for an SSH key. */
  readonly fingerprint: string;
  /** It is equal for SSH keys that differ only in their type or application, and so have the same secret. */
  readonly material: string;
  /** The host whose pages can have the key sign, if it is a passkey. */
  readonly passkeyHost?: string;
}

export const NAMESPACE = "quorate-vote";
const TAG = "quorate.statement.v1";
const SSH_LABEL = "SSH SIGNATURE";
const OWN_LABEL = "QUORATE SIGNATURE";
const ADDRESS_BYTES = 34;
const MAX_BYTES = 4096;

function ofSsh(key: SshKey): VoterKey {
  const { point, passkeyHost } = key;
  return { text: sshKeyLine(key), fingerprint: sshFingerprint(key), material: toHex(point), passkeyHost };
}

function ofAddress(address: Uint8Array): VoterKey {
  const isAddress = address.length === ADDRESS_BYTES && viewOf(address).getInt16(0) > ADDRESS_BYTES;
  wellFormed(isAddress, "the address of a post-quantum key is malformed");
  const text = toHex(address);
  return { text, fingerprint: text, material: text };
}

export function decodeKey({ kind }: Key): VoterKey {
  wellFormed(kind.case, "a key is missing");
  return kind.case === "ssh" ? ofSsh(decodeSshKey(kind.value)) : ofAddress(kind.value);
}

/**
 * A key as a version lists it, from the line of an SSH public key or from the public key of a `Signer`.
 * @throws {@link FormatError} if the line is malformed
 */
export function policyKey(key: string | Uint8Array): Key {
  if (typeof key === "string") return create(KeySchema, { kind: { case: "ssh", value: parseSshKey(key).bytes } });
  requireBytes("the key", key);
  if (key.length === 32) return create(KeySchema, { kind: { case: "ssh", value: sshKeyOf(key).bytes } });
  return create(KeySchema, { kind: { case: "postQuantum", value: addressOf(key) } });
}

/** Checks the form of a signature, and returns its key and the means to verify it with the schemes of genesis. */
export function readSignature({ kind }: VoteSignature = create(VoteSignatureSchema)): {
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
  wellFormed(key.length > ADDRESS_BYTES && key.length <= MAX_BYTES, `a post-quantum key has 35 to ${MAX_BYTES} bytes`);
  wellFormed(signature.length >= 1 && signature.length <= MAX_BYTES, `a signature has 1 to ${MAX_BYTES} bytes`);
  return {
    key: ofAddress(addressOf(key)),
    verifies: (text, schemes) => isValidSignature(schemes, key, join(TAG, text), signature),
  };
}

export async function signText(signer: Signer, text: string): Promise<VoteSignature> {
  if (signer.scheme === "ed25519") return sshSignature(await signAsSsh(signer, NAMESPACE, text));
  const value = { key: publicKeyOf(signer), signature: await signWith(signer, join(TAG, text)) };
  return create(VoteSignatureSchema, { kind: { case: "postQuantum", value } });
}

function sshSignature(value: Uint8Array): VoteSignature {
  return create(VoteSignatureSchema, { kind: { case: "ssh", value } });
}

/** The text form, which the RPC method `approvals.relay` takes. */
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
