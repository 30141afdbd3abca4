import { equal, hash, toHex, ZERO_HASH } from "../bytes.js";

export interface StateProof {
  siblings: Uint8Array[];
  other?: { keyHash: Uint8Array; valueHash: Uint8Array };
}

const LEAF = Uint8Array.of(0);
const INNER = Uint8Array.of(1);

function bit(path: Uint8Array, index: number): boolean {
  return (path[index >> 3]! & (0x80 >> (index % 8))) !== 0;
}

/** The root under which a proof shows the value or its absence, if any (encodings.md, The state tree). */
export function stateRoot(path: Uint8Array, value: Uint8Array | undefined, proof: StateProof): string | undefined {
  const { siblings, other } = proof;
  let leaf = value ? hash(LEAF, path, hash(value)) : ZERO_HASH;
  if (other) {
    const isOnPath = siblings.every((_, i) => bit(path, i) === bit(other.keyHash, i));
    if (value || !isOnPath || equal(other.keyHash, path)) return undefined;
    leaf = hash(LEAF, other.keyHash, other.valueHash);
  }
  return toHex(
    siblings.reduceRight(
      (node, sibling, i) => (bit(path, i) ? hash(INNER, sibling, node) : hash(INNER, node, sibling)),
      leaf,
    ),
  );
}

/** The root of an RFC 6962 tree, if the audit path fits the index and the size. */
export function listRoot(
  leaf: Uint8Array,
  index: number | bigint,
  size: number | bigint,
  siblings: Uint8Array[],
): string | undefined {
  if (index >= size) return undefined;
  const unused = [...siblings];
  let node = hash(LEAF, leaf);
  for (let position = BigInt(index), last = BigInt(size) - 1n; last > 0n; position >>= 1n, last >>= 1n) {
    const isLeft = position % 2n === 0n;
    if (isLeft && position === last) continue; // It has no sibling on this level.
    const sibling = unused.shift();
    if (!sibling) return undefined;
    node = isLeft ? hash(INNER, node, sibling) : hash(INNER, sibling, node);
  }
  return unused.length === 0 ? toHex(node) : undefined;
}
