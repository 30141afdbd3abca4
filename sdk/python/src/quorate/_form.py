"""The check `form` (receipts.md, Encoding)."""

from collections.abc import Sequence
from typing import Any

from google.protobuf.message import Message

from quorate._encoding import FINALIZE, Header, decode, signers
from quorate._errors import VerificationError, require
from quorate._proto import wire_pb2 as wire
from quorate._proto.transaction_pb2 import Transaction, TransactionBody, TransactionResult

_MIB = 1 << 20
_MAX_LONG = 2**63 - 1
_NULLIFY = 2
_MAX_ITEMS = 400_000
_MAX_DEPTH = 8
_LENGTH_DELIMITED = 2

MAX_RECEIPT_BYTES = 10 * _MIB


def read_receipt(encoded: bytes) -> wire.Receipt:
    """Decodes a well-formed receipt. An absent message fails the limits of its fields, so it needs no check."""
    _within("the size", len(encoded), 1, MAX_RECEIPT_BYTES)
    _count_items(wire.Receipt.DESCRIPTOR, encoded, 0, len(encoded), _MAX_DEPTH, _MAX_ITEMS)
    receipt = _canonical(wire.Receipt, encoded)
    if not (receipt.HasField("entries") or receipt.entry.parts):
        _within("the size", len(encoded), 1, 4 * _MIB)
    _within("the number of steps", len(receipt.steps), 1, 1024)
    _within("the length of the descent", len(receipt.descent), 0, 1024)
    _hashes(receipt.seal)
    if receipt.HasField("checkpoint"):
        _header(receipt.checkpoint.header)
        _set(receipt.checkpoint.set)
    for step in receipt.steps:
        _header(step.header)
        _set(step.set)
        _certificate(step.certificate)
    for header in receipt.descent:
        _header(header)
    _claim(receipt)
    return receipt


def read_transaction(encoded: bytes) -> tuple[Transaction, TransactionBody]:
    _within("the size of the transaction", len(encoded), 1, 65_536)
    signed = _canonical(Transaction, encoded)
    body = _canonical(TransactionBody, signed.body)
    _hashes(body.chain_id)
    lengths = (len(body.sender), len(signed.signature))
    fits = lengths == (32, 64) or (35 <= lengths[0] <= 4096 and 64 <= lengths[1] <= 4096)
    require(fits, "form", "the sender or its signature has an impossible length")
    _within("the length of the salt", len(body.salt), 16, 16)
    _within("the expiry", body.expiry, 0, _MAX_LONG)
    _within("the number of operations", len(body.operations), 0, 256)
    return signed, body


def _canonical[M: Message](kind: type[M], encoded: bytes) -> M:
    message = decode(kind, encoded)
    if message is None:
        raise _not_canonical(kind.__name__)
    return message


def _not_canonical(name: str) -> VerificationError:
    return VerificationError("form", f"this is not the canonical encoding of a {name}")


def _within(what: str, value: int, low: int, high: int) -> None:
    if not low <= value <= high:
        raise VerificationError("form", f"{what} must be from {low} to {high}, not {value}")


def _hashes(*hashes: bytes) -> None:
    require(all(len(each) == 32 for each in hashes), "form", "a hash does not have 32 bytes")


def _count_items(message: Any, encoded: bytes, at: int, end: int, depth: int, budget: int) -> int:
    """Spends the budget on the items of repeated fields, and returns the rest. `message` is a descriptor.

    This runs before decoding, which would allocate about a hundred bytes for each item of two bytes.
    """
    previous = 0
    while at < end:
        tag, at = _varint(encoded, at, end)
        value, at = _varint(encoded, at, end)  # a receipt has only fields of varints, and of bytes after their length
        field = message.fields_by_number.get(tag >> 3)
        if field is None or depth == 0 or field.number < previous + (not field.is_repeated):
            raise _not_canonical("Receipt")
        previous, budget = field.number, budget - field.is_repeated
        require(budget >= 0, "form", "it has too many items")
        if tag & 7 == _LENGTH_DELIMITED:
            if field.message_type is not None:
                budget = _count_items(field.message_type, encoded, at, min(end, at + value), depth - 1, budget)
            at += value
        elif tag & 7:
            raise _not_canonical("Receipt")
    return budget


def _varint(encoded: bytes, at: int, end: int) -> tuple[int, int]:
    value = 0
    for count, byte in enumerate(encoded[at : min(end, at + 10)]):
        value |= (byte & 0x7F) << 7 * count
        if byte < 0x80:
            return value, at + count + 1
    raise _not_canonical("Receipt")


def _header(encoded: bytes) -> None:
    _within("the size of a header", len(encoded), 268, 268)
    numbers = [value for value in Header.decode(encoded)[1:] if isinstance(value, int)]
    require(min(numbers) >= 0, "form", "a number in a header is too great")


def _set(validator_set: wire.ValidatorSet) -> None:
    validators = validator_set.validators
    _within("the number of validators", len(validators), 1, 1000)
    for validator in validators:
        _within("the length of a key", len(validator.key), 1, 4096)
        _within("a power", validator.power, 1, 2**61)
        _within("a leader weight", validator.leader_weight, 1, 3 * 2**60)
    _within("the total power", sum(validator.power for validator in validators), 1, 2**61)
    require(len({validator.key for validator in validators}) == len(validators), "form", "a set has a key twice")


def _certificate(certificate: wire.Certificate) -> None:
    subject, size = certificate.subject, certificate.signers.set_size
    _within("the kind of a vote", subject.kind, 1, FINALIZE)
    _within("an epoch", subject.round.epoch, 0, _MAX_LONG)
    _within("a view", subject.round.view, subject.parent_view + 1, _MAX_LONG)
    if subject.kind == _NULLIFY:
        require(not subject.parent_view and not subject.block, "form", "a nullify names a block")
    else:
        require(len(subject.block) == 32 and any(subject.block), "form", "a vote names no block")
    require(certificate.HasField("signers"), "form", "a certificate lacks its signers")
    _within("the size of a set", size, 0, 1000)
    require(len(certificate.signers.bitmap) == (size + 7) // 8, "form", "a bitmap does not fit the size of its set")
    indexes = signers(certificate)
    require(all(index < size for index in indexes), "form", "a signer is outside the set")
    require(len(certificate.signatures) == len(indexes), "form", "the signatures are not one for each signer")
    for signature in certificate.signatures:
        _within("the length of a signature", len(signature), 1, 4096)


def _claim(receipt: wire.Receipt) -> None:
    match receipt.WhichOneof("claim"):
        case "entry":
            _entry(receipt.entry, max_parts=1024)
        case "entries":
            _within("the number of entries", len(receipt.entries.entries), 1, 8192)
            _within("the number of predecessors", len(receipt.entries.predecessors), 0, 8192)
            _within("the size of a predecessor", max(map(len, receipt.entries.predecessors), default=0), 0, _MIB)
            for entry in receipt.entries.entries:
                _entry(entry, max_parts=0)
            _runs(receipt.entries.runs)
        case "execution":
            _execution(receipt.execution)
        case "unexecuted":
            require(receipt.unexecuted.HasField("entry"), "form", "the claim lacks its entry")
            _entry(receipt.unexecuted.entry, max_parts=1024)
            _hashes(receipt.unexecuted.id)
            _within("the expiry", receipt.unexecuted.expiry, 0, _MAX_LONG)
            _within("the number of gaps", len(receipt.unexecuted.gaps), 0, 16_384)
            for gap in receipt.unexecuted.gaps:
                _state_proof(gap)
        case _:
            raise VerificationError("form", "it has no claim")


def _runs(runs: Sequence[wire.Run]) -> None:
    _within("the number of values in runs", sum(len(run.values) for run in runs), 0, 8192)
    for run in runs:
        require(run.values, "form", "a run has no value")
        _within("the size of a value", max(map(len, run.values)), 0, _MIB)
        _within("the number of siblings", len(run.siblings), 0, 63)
        _hashes(*run.siblings)
        require(len(run.openings) in (0, len(run.values)), "form", "the openings are not one for each value")
        require(all(len(opening) in (0, 32) for opening in run.openings), "form", "an opening does not have 32 bytes")


def _execution(claim: wire.ExecutionClaim) -> None:
    _within("the index", claim.index, 0, 2**31 - 1)
    _within("the number of siblings", len(claim.siblings), 0, 31)
    _within("the size of the result", len(claim.result), 0, _MIB)
    result = _canonical(TransactionResult, claim.result)
    _hashes(result.transaction_id, *claim.siblings)
    _within("the number of results", len(result.results), 0, 0 if result.HasField("failure") else 256)
    _within("the failed operation", result.failure.operation, 0, 255)
    if claim.content:
        read_transaction(claim.content)


def _entry(entry: wire.EntryClaim, max_parts: int) -> None:
    _within("the length of a kind", len(entry.kind.encode()), 0, 65)
    _within("the length of a name", len(entry.name.encode()), 0, 512)
    _within("the size of a value", len(entry.value), 0, _MIB)
    _within("the number of parts", len(entry.parts), 0, max_parts)
    _state_proof(entry)
    for part in entry.parts:
        require(part.HasField("value"), "form", "a part has no value")
        _entry(part, max_parts=0)


def _state_proof(proof: wire.EntryClaim | wire.Gap) -> None:
    _within("the number of siblings", len(proof.siblings), 0, 256)
    _hashes(*proof.siblings)
    if proof.HasField("other"):
        _hashes(proof.other.key_hash, proof.other.value_hash)
