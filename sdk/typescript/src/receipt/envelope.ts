// private-logs.md, Envelopes.
import { expand } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { decrypt } from "../aes.js";
import { bytesOf, equal, join } from "../bytes.js";
import type { Entry } from "../gen/quorate/log_pb.js";
import { ContentSchema, type Content } from "../gen/quorate/log_v3_pb.js";
import { decodeCanonical } from "../protobuf.js";

const VERSION = 1;
const COMMITMENT_AT = 21;
const DIGEST_AT = 53;
const DIGEST_BYTES = 16;
const MIN_CIPHERTEXT_BYTES = 16;
const MAX_ENVELOPE_BYTES = 62_464;
const KEY_BYTES = 32;
const SEAL_LABEL = bytesOf("quorate.log.seal.v1");
/** Each key encrypts only once. */
const NONCE = new Uint8Array(12);

/** The plain text, if the opening opens this entry of a private log. */
export function openEnvelope(
  log: string,
  { data, id, member }: Pick<Entry, "data" | "id" | "member">,
  opening: Uint8Array,
): Content | undefined {
  const headBytes = DIGEST_AT + (id ? DIGEST_BYTES : 0);
  const hasRoom = data.length >= headBytes + MIN_CIPHERTEXT_BYTES && data.length <= MAX_ENVELOPE_BYTES;
  if (!hasRoom || data[0] !== VERSION) return undefined;
  const derived = expand(sha256, opening, SEAL_LABEL, 2 * KEY_BYTES);
  if (!equal(derived.subarray(KEY_BYTES), data.subarray(COMMITMENT_AT, DIGEST_AT))) return undefined;
  const associated = join(data.subarray(0, headBytes), `${log}/${member}`);
  try {
    const plain = decrypt(derived.subarray(0, KEY_BYTES), NONCE, associated, data.subarray(headBytes));
    return decodeCanonical(ContentSchema, plain);
  } catch {
    return undefined;
  }
}
