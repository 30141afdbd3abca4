"""The proof that a block is final (receipts.md, Verification, checks 2 to 6)."""

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from quorate._encoding import FINALIZE, Header, signers, validators_hash, vote_message
from quorate._errors import VerificationError, require
from quorate._genesis import Genesis
from quorate._proto import wire_pb2 as wire
from quorate._signatures import is_valid, scheme_named


class OtherChainError(VerificationError):
    """Lets a client tell a node of another chain from one that sends bad proofs."""

    def __init__(self, chain_id: bytes) -> None:
        super().__init__("chain", f"it is of the chain {chain_id.hex()}")
        self.chain_id = chain_id.hex()


class _Trust(NamedTuple):
    height: int
    epoch: int
    validators: Sequence[wire.Validator]
    next_validators_hash: bytes


class Finality:
    def __init__(self, genesis: Genesis, trusted_block: str | None) -> None:
        if trusted_block is not None and not re.fullmatch(r"[1-9][0-9]{0,17}:[0-9a-fA-F]{64}", trusted_block):
            raise ValueError(f"{trusted_block!r} is not a trusted block: write HEIGHT:ID, with the id in hex")
        self.chain_id = bytes.fromhex(genesis.chain_id)
        self.schemes = [scheme_named(name) for name in genesis.schemes]
        self._trusted = trusted_block and trusted_block.lower()
        founders = [wire.Validator(key=key, power=stake, leader_weight=stake) for key, stake in genesis.validators]
        self._origin = _Trust(0, 0, founders, validators_hash(founders))

    def prove(self, receipt: wire.Receipt) -> Header:
        """Returns the claim's header."""
        checkpoint = [Header.decode(receipt.checkpoint.header)] if receipt.HasField("checkpoint") else []
        steps = [Header.decode(step.header) for step in receipt.steps]
        descent = [Header.decode(header) for header in receipt.descent]
        for header in checkpoint + steps + descent:
            if header.chain_id != self.chain_id:
                raise OtherChainError(header.chain_id)
            require(header.version == 1, "chain", f"a header has the version {header.version}")

        trust = self._origin
        for header in checkpoint:
            require(self._matches(header), "start", f"it begins at block {header.height}, which is not the trusted one")
            trust = _trust_of(header, receipt.checkpoint.set)
        for header, step in zip(steps, receipt.steps, strict=True):
            trust = self._advance(trust, header, step)

        for parent, child in pairwise([*descent, steps[-1]]):
            require(parent.id == child.parent_id, "descent", f"block {parent.height} is not the parent of the next")
        if self._trusted:
            require(any(map(self._matches, checkpoint + steps + descent)), "checkpoint", "it lacks the trusted block")
            for header in filter(self._matches, descent):
                same_set = header.next_validators_hash == steps[-1].validators_hash
                require(same_set, "checkpoint", "its signers are not the validators that the trusted block names")
        return descent[0] if descent else steps[-1]

    def _matches(self, header: Header) -> bool:
        return f"{header.height}:{header.id.hex()}" == self._trusted

    def _advance(self, trust: _Trust, header: Header, step: wire.Step) -> _Trust:
        block, certificate, subject = f"block {header.height}", step.certificate, step.certificate.subject
        require(header.height > trust.height and header.epoch >= trust.epoch, "order", f"{block} is out of order")
        finalizes = (subject.kind, subject.block, subject.round.epoch) == (FINALIZE, header.id, header.epoch)
        require(finalizes, "certificate", f"the certificate does not finalize {block}")
        following = _trust_of(header, step.set)
        validators = following.validators
        require(certificate.signers.set_size == len(validators), "quorum", f"{block} has signers of another set")
        keys = [validators[index].key for index in signers(certificate)]
        require(_is_quorum(set(keys), validators), "quorum", f"the signers of {block} are no quorum")
        follows = (
            (header.epoch == trust.epoch and header.validators_hash == validators_hash(trust.validators))
            or (header.epoch == trust.epoch + 1 and header.validators_hash == trust.next_validators_hash)
            or _is_quorum(set(keys), trust.validators)
        )
        require(follows, "trust", f"the validators of {block} do not follow from those of block {trust.height}")
        message = vote_message(self.chain_id, subject)
        for key, signature in zip(keys, certificate.signatures, strict=True):
            require(is_valid(self.schemes, key, message, signature), "signatures", f"{block} has an invalid signature")
        return following


def _trust_of(header: Header, validator_set: wire.ValidatorSet) -> _Trust:
    validators = list(validator_set.validators)
    require(validators_hash(validators) == header.validators_hash, "set", f"block {header.height} has another set")
    return _Trust(header.height, header.epoch, validators, header.next_validators_hash)


def _is_quorum(keys: set[bytes], validators: Sequence[wire.Validator]) -> bool:
    return 3 * sum(v.power for v in validators if v.key in keys) >= 2 * sum(v.power for v in validators)
