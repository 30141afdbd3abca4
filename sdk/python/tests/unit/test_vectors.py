"""The published vectors (docs/spec/vectors).

Left out are the files about what the package lacks: approvals, statements, versions, commitments, ssh-keys and
ssh-signatures. The cases of Falcon and of decisions must be reported as unsupported.
"""

import hashlib
import io
import json
from collections import Counter
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

import pytest

import quorate
from quorate._encoding import Header, sha256, transaction_id, validators_hash, vote_message
from quorate._envelope import open_entry
from quorate._merkle import is_in_list, is_in_state
from quorate._proto import log_pb2
from quorate._proto import wire_pb2 as wire
from quorate._proto.transaction_pb2 import Transaction
from quorate._signatures import is_valid, scheme_named
from quorate._transactions import prove_content

REPOSITORY = Path(__file__).resolve().parents[4]
VECTORS = REPOSITORY / "docs/spec/vectors"
ABOUT_DECISIONS = {
    "an absent decision",
    "a decision with its electors and ballots",
    "a ballot with the one before it",
    "a ballot omitted",
    "a ballot twice",
    "the electors last",
    "a ballot changed",
}
Case = dict[str, Any]
unhex = bytes.fromhex


@cache
def cases(file: str) -> list[Case]:
    return list(json.loads((VECTORS / f"{file}.json").read_bytes()))


def each(file: str) -> pytest.MarkDecorator:
    return pytest.mark.parametrize("case", cases(file), ids=lambda case: case["name"])


@cache
def genesis(name: str) -> quorate.Genesis:
    return quorate.Genesis.load(VECTORS / f"genesis/{name}.json")


def named(name: str) -> tuple[quorate.Verifier, bytes]:
    (case,) = (case for case in cases("receipts") if case["name"] == name)
    return quorate.Verifier(genesis(case["genesis"])), unhex(case["receiptHex"])


def test_no_case_is_lost() -> None:
    # Later releases add cases, and never remove one.
    least = Counter(signatures=32, transactions=13, headers=1, lists=6, states=6, chains=14, receipts=152, exports=20)
    assert Counter({file: len(cases(file)) for file in least}) >= least
    assert {case["name"] for case in cases("receipts")} >= ABOUT_DECISIONS


@each("signatures")
def test_signature(case: Case) -> None:
    if "falcon" in case["scheme"]:
        with pytest.raises(quorate.UnsupportedSchemeError):
            scheme_named(case["scheme"])
    else:
        signed = (unhex(case[name]) for name in ("key", "message", "signature"))
        assert is_valid([scheme_named(case["scheme"])], *signed) == case["valid"]


@each("transactions")
def test_transaction(case: Case) -> None:
    chain, encoded = genesis(case["genesis"]), unhex(case["transaction"])
    own_id = transaction_id(Transaction.FromString(encoded).body)
    arguments = (encoded, own_id, unhex(chain.chain_id), [scheme_named(name) for name in chain.schemes])
    if case["valid"]:
        content = prove_content(*arguments)
        assert (own_id.hex(), content.expiry_millis) == (case["id"], case["expiryMillis"])
        assert [operation.hex() for operation in content.operations] == case["operations"]
    else:
        reason = {"form": '"form"', "chain": "another chain", "signature": "signature is invalid"}[case["check"]]
        with pytest.raises(quorate.VerificationError, match=reason):
            prove_content(*arguments)


@each("headers")
def test_header(case: Case) -> None:
    header = Header.decode(unhex(case["header"]))
    at = wire.Round(epoch=header.epoch, view=case["view"])
    subject = wire.Subject(kind=3, round=at, parent_view=case["parentView"], block=header.id)
    assert (header.id.hex(), vote_message(header.chain_id, subject).hex()) == (case["id"], case["finalizeMessage"])


@each("lists")
def test_audit_path(case: Case) -> None:
    root, size = unhex(case["root"]), len(case["leaves"])
    for index, leaf in enumerate(case["leaves"]):
        path = list(map(unhex, leaf["siblings"]))
        assert [at for at in range(size + 1) if is_in_list(root, size, at, unhex(leaf["leaf"]), path)] == [index]


@each("states")
def test_state_proof(case: Case) -> None:
    for key in case["keys"]:
        proof = wire.Gap(siblings=map(unhex, key["siblings"]))
        if other := key.get("other"):
            proof.other.key_hash, proof.other.value_hash = unhex(other["keyHash"]), unhex(other["valueHash"])
        root, path = unhex(case["root"]), sha256(unhex(key["key"]))
        assert is_in_state(root, path, unhex(key["value"]) if "value" in key else None, proof)
        assert not is_in_state(root, path, b"another value", proof)


@each("chains")
def test_chain_id(case: Case) -> None:
    chain = genesis(case["name"])
    founders = [wire.Validator(key=key, power=stake, leader_weight=stake) for key, stake in chain.validators]
    assert chain.chain_id == case["chainId"]
    assert chain.chain_id == hashlib.sha256(b"quorate.genesis.v1" + case["canonical"].encode()).hexdigest()
    assert validators_hash(founders).hex() == case["validatorsHash"]


@pytest.mark.parametrize("name", ["dev", "local", "local4", "local4-pq"])
def test_the_id_of_a_built_in_chain(name: str) -> None:
    ids = (REPOSITORY / "dist/src/apps/resources/META-INF/quorate/chain-ids.properties").read_text()
    assert f"{name}={quorate.Genesis.load(REPOSITORY / f'config/chains/{name}.json').chain_id}" in ids.splitlines()


def text_of(entry: quorate.Entry) -> Case | None:
    if not entry.readable:
        return None
    headers = [f"{name}={value.hex()}" for name, value in entry.headers]
    return {"data": entry.data.hex(), "key": (entry.entry_key or b"").hex(), "headers": headers}


def assert_entries(case: Case, entries: Sequence[quorate.Entry]) -> None:
    assert [f"{entry.index}:{entry.position.hash}" for entry in entries] == case["entries"]
    if "texts" in case:
        assert [text_of(entry) for entry in entries] == case["texts"]
    else:
        assert all(entry.readable for entry in entries)


@each("private-logs")
def test_envelope(case: Case) -> None:
    def opened(envelope: bytes, log: str = case["log"]) -> bytes | None:
        entry = log_pb2.Entry(member=case["member"], id=case["id"], data=envelope)
        content = open_entry(log, entry, unhex(case["opening"]))
        return None if content is None else content.SerializeToString()

    envelope = unhex(case["envelope"])
    assert opened(envelope) == unhex(case["content"])
    assert opened(envelope, "alice/+other") is None
    assert all(opened(envelope[:length]) is None for length in range(len(envelope)))


@each("receipts")
def test_receipt(case: Case) -> None:
    def verify() -> quorate.Claim:
        return quorate.Verifier(genesis(case["genesis"]), case.get("pin")).verify(unhex(case["receiptHex"]))

    if case["genesis"] == "falcon":
        with pytest.raises(quorate.UnsupportedSchemeError):
            verify()
    elif case["name"] in ABOUT_DECISIONS:
        with pytest.raises(quorate.UnsupportedReceiptError):
            verify()
    elif case["verdict"] == "refused":
        with pytest.raises(quorate.VerificationError) as raised:
            verify()
        assert raised.value.check == case["check"]
    else:
        claim = verify()
        assert str(claim.block) == case["block"]
        assert isinstance(claim, quorate.LogRange) == ("range" in case)
        assert (type(claim) is quorate.LogSelection) == ("selection" in case)
        if isinstance(claim, quorate.LogSelection):
            assert f"{claim.log} {claim.oldest} {claim.newest}" == case.get("range", case.get("selection"))
            assert_entries(case, claim.entries)


def refused() -> pytest.RaisesExc[quorate.VerificationError]:
    return pytest.RaisesExc(quorate.VerificationError, check=lambda error: error.check == "claim")


@pytest.mark.parametrize("name", ["range: the first entry dropped", "range: all entries dropped"])
def test_a_valid_range_is_refused_unless_it_begins_where_it_should(name: str) -> None:
    verifier, receipt = named(name)
    claim = verifier.verify(receipt)
    assert isinstance(claim, quorate.LogRange)
    with refused():
        verifier.verify_range(receipt, claim.log, first=1)


def test_a_range_must_be_of_the_log_and_reach_the_last_index() -> None:
    verifier, receipt = named("range: all entries, with text, binary and empty data")
    claim = verifier.verify(receipt)
    assert isinstance(claim, quorate.LogRange)
    assert verifier.verify_range(receipt, claim.log, 1, claim.newest) == claim
    with refused():
        verifier.verify_range(receipt, "@another")
    with refused():
        verifier.verify_range(receipt, claim.log, 1, claim.newest + 1)
    with refused():
        verifier.verify_key(receipt, "alice/colour")


def test_a_selection_must_have_the_key_and_is_no_range() -> None:
    verifier, receipt = named(next(case["name"] for case in cases("receipts") if "selection" in case))
    claim = verifier.verify(receipt)
    assert isinstance(claim, quorate.LogSelection)
    key, first = claim.entries[0].entry_key, claim.entries[0].index
    assert verifier.verify_selection(receipt, claim.log, key, first).receipt == receipt
    for demand in (("@another", key, first), (claim.log, "another", first), (claim.log, key, first + 1)):
        with refused():
            verifier.verify_selection(receipt, *demand)
    with refused():
        verifier.verify_range(receipt, claim.log)


def test_a_key_must_be_the_one_that_was_demanded() -> None:
    verifier, receipt = named("a key")
    assert verifier.verify_key(receipt, "alice/colour").value == b"blue"
    with refused():
        verifier.verify_key(receipt, "bob/colour")


def test_a_transaction_must_have_the_id_and_any_demanded_content() -> None:
    verifier, receipt = named("a transaction that failed")
    claim = verifier.verify(receipt)
    assert isinstance(claim, quorate.Transaction)
    assert verifier.verify_transaction(receipt, claim.id.upper()).failure is not None
    with refused():
        verifier.verify_transaction(receipt, "0" * 64)
    with refused():
        verifier.verify_transaction(receipt, claim.id, content=True)


def test_a_transaction_that_never_executed_must_have_the_signed_expiry() -> None:
    verifier, receipt = named("a transaction that never executed")
    claim = verifier.verify(receipt)
    assert isinstance(claim, quorate.Unexecuted)
    assert verifier.verify_unexecuted(receipt, claim.id, claim.expiry_millis) == claim
    with refused():
        verifier.verify_unexecuted(receipt, claim.id, claim.expiry_millis + 1)


class Trickle(io.BytesIO):
    """Gives few bytes at a time, as a pipe may."""

    def read(self, size: int | None = -1) -> bytes:
        assert size is not None and size >= 0
        return super().read(min(size, 3))


@each("exports")
def test_export(case: Case) -> None:
    verifier, file, entries = (
        quorate.Verifier(genesis(case["genesis"])),
        unhex(case["exportHex"]),
        list[quorate.Entry](),
    )
    part = {"first": case.get("from"), "last": case.get("to")}
    if case["verdict"] == "refused":
        with pytest.raises(quorate.VerificationError) as raised:
            verifier.verify_export(Trickle(file), case["log"], **part)
        assert raised.value.check == case["check"]
        return
    whole = verifier.verify_export(Trickle(file), case["log"], entries.append, **part)
    assert (str(whole.block), f"{whole.log} {whole.first} {whole.last}") == (case["block"], case["range"])
    assert_entries(case, entries)
    with pytest.raises(quorate.VerificationError, match='"claim"'):
        verifier.verify_export(io.BytesIO(file), "@other")
    with pytest.raises(quorate.UnsupportedReceiptError, match="verify_export"):
        verifier.verify(file)
