"""Audit paths and state proofs (encodings.md, Headers and The state tree)."""

from collections.abc import Sequence

from quorate._encoding import sha256
from quorate._proto import wire_pb2 as wire


def is_in_list(root: bytes, size: int, index: int, leaf: bytes, siblings: Sequence[bytes]) -> bool:
    """RFC 9162, section 2.1.3.2."""
    if index >= size:
        return False
    node, last = sha256(b"\0", leaf), size - 1
    for sibling in siblings:
        if last == 0:
            return False
        if index % 2 == 1 or index == last:
            node = sha256(b"\1", sibling, node)
            while index % 2 == 0 and index != 0:
                index, last = index // 2, last // 2
        else:
            node = sha256(b"\1", node, sibling)
        index, last = index // 2, last // 2
    return last == 0 and node == root


def is_in_state(root: bytes, path: bytes, value: bytes | None, proof: wire.EntryClaim | wire.Gap) -> bool:
    """Whether the proof shows the value at the path or, for None, that the path has no value."""
    bits, depth = int.from_bytes(path), len(proof.siblings)
    if proof.HasField("other"):
        difference = int.from_bytes(proof.other.key_hash) ^ bits
        if value is not None or difference == 0 or difference >> (256 - depth) != 0:
            return False
        node = sha256(b"\0", proof.other.key_hash, proof.other.value_hash)
    else:
        node = bytes(32) if value is None else sha256(b"\0", path, sha256(value))
    for i in reversed(range(depth)):
        sibling = proof.siblings[i]
        node = sha256(b"\1", sibling, node) if bits >> (255 - i) & 1 else sha256(b"\1", node, sibling)
    return node == root
