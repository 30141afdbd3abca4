"""The bytes that are hashed and signed (encodings.md)."""

import hashlib
import struct
from collections.abc import Iterable
from typing import NamedTuple

from google.protobuf.message import DecodeError, Message

from quorate._proto import wire_pb2 as wire

FINALIZE = 3
TEMPORARY_PREFIX = "auto:"
_HEADER = struct.Struct(">i32sqq32siqiii32s32s32s32s32s")


def sha256(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def decode[M: Message](kind: type[M], encoded: bytes) -> M | None:
    """The message, or None unless this is its canonical encoding. The type must have no maps."""
    try:
        message = kind.FromString(encoded)
    except DecodeError, UnicodeDecodeError:
        return None
    message.DiscardUnknownFields()
    return message if message.SerializeToString() == encoded else None


class Header(NamedTuple):
    version: int
    chain_id: bytes
    epoch: int
    height: int
    parent_id: bytes
    proposer: int
    time: int
    transaction_count: int
    operation_count: int
    body_size: int
    transactions_root: bytes
    results_root: bytes
    state_root: bytes
    validators_hash: bytes
    next_validators_hash: bytes

    @classmethod
    def decode(cls, encoded: bytes) -> Header:
        return cls(*_HEADER.unpack(encoded))

    def encode(self) -> bytes:
        return _HEADER.pack(*self)

    @property
    def id(self) -> bytes:
        return sha256(b"quorate.header.v1", self.encode())


def validators_hash(validators: Iterable[wire.Validator]) -> bytes:
    rows = (len(v.key).to_bytes(4) + v.key + v.power.to_bytes(8) + v.leader_weight.to_bytes(8) for v in validators)
    return sha256(b"quorate.set.v1", *rows)


def vote_message(chain_id: bytes, subject: wire.Subject) -> bytes:
    numbers = struct.pack(">BQQQ", subject.kind, subject.round.epoch, subject.round.view, subject.parent_view)
    return b"quorate.vote.v1\0" + chain_id + numbers + subject.block


def signers(certificate: wire.Certificate) -> list[int]:
    bitmap = certificate.signers.bitmap
    return [i for i in range(8 * len(bitmap)) if bitmap[i // 8] >> (i % 8) & 1]


def transaction_id(body: bytes) -> bytes:
    return sha256(b"quorate.transaction.id.v1", body)


def numbered_id(producer: str, sequence: int) -> str:
    """log.md, Temporary producers."""
    return f"{producer}-{sequence}"


def running_hash(entry: bytes) -> bytes:
    return sha256(b"quorate.log.entry.v1", entry)
