"""Opens the entries of a private log (private-logs.md, Envelopes)."""

import hmac

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand

from quorate._encoding import decode
from quorate._proto.log_pb2 import Entry
from quorate._proto.log_v3_pb2 import Content

_VERSION = 1
_COMMITMENT = slice(21, 53)
_DIGEST_BYTES = 16
_TAG_BYTES = 16
_MAX_BYTES = 62_464
_KEY_BYTES = 32
_NONCE = bytes(12)  # each key encrypts only once


def open_entry(log: str, entry: Entry, opening: bytes) -> Content | None:
    """The plain text, or None unless the opening opens this entry."""
    envelope, head_bytes = entry.data, _COMMITMENT.stop + (_DIGEST_BYTES if entry.id else 0)
    if not head_bytes + _TAG_BYTES <= len(envelope) <= _MAX_BYTES or envelope[0] != _VERSION:
        return None
    derived = HKDFExpand(SHA256(), 2 * _KEY_BYTES, b"quorate.log.seal.v1").derive(opening)
    key, commitment = derived[:_KEY_BYTES], derived[_KEY_BYTES:]
    # AES-GCM alone lets one ciphertext decrypt under two keys.
    if not hmac.compare_digest(commitment, envelope[_COMMITMENT]):
        return None
    associated = envelope[:head_bytes] + f"{log}/{entry.member}".encode()
    try:
        return decode(Content, AESGCM(key).decrypt(_NONCE, envelope[head_bytes:], associated))
    except InvalidTag:
        return None
