"""Producers, keys and headers on running nodes."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import count

import pytest

import quorate
from fake_chain import except_for
from nodes import GENESIS, URLS, forward, fresh_name, needs_version_3
from servers import Json, Raw, Serve

pytestmark = needs_version_3


@pytest.fixture
def alice() -> Iterator[quorate.Client]:
    with quorate.Client(GENESIS, URLS[0]) as client:
        yield client


def data_of(log: quorate.Log) -> list[bytes]:
    entries, page = [], log.read(limit=8192)
    while page.entries:
        entries += page.entries
        page = log.read(after=page.position, limit=8192)
    return [entry.data for entry in entries]


@pytest.mark.parametrize("is_sent", [True, False], ids=["the answer is lost", "the request is lost"])
def test_entries_arrive_once_and_in_order_across_a_failover(is_sent: bool, serve: Serve) -> None:
    """Entries of 8 kB soon have several requests under way."""
    calls, data = count(), [number.to_bytes(8000) for number in range(600)]

    def failing(params: Json) -> Json | Raw:
        if next(calls) != 6:
            return forward("log.appendBatch", params)
        if is_sent:
            forward("log.appendBatch", params)
        return Raw()

    with quorate.Client(GENESIS, [serve(except_for("log.appendBatch", failing, forward)).url, URLS[0]]) as client:
        log = client.log(fresh_name())
        outcomes = log.append_all(data)
        assert [outcome.index for outcome in outcomes] == list(range(1, 601))
        assert outcomes[-1].id.startswith("auto:") and outcomes[-1].id.endswith("-600")
        assert data_of(log) == data and next(calls) > 6


def test_an_unknown_outcome_is_repeated_by_its_id(alice: quorate.Client, serve: Serve) -> None:
    def losing(params: Json) -> Raw:
        forward("log.appendBatch", params)
        front.answer = lambda *_: {"error": {"code": -32000, "message": "refused"}}
        return Raw()

    front, log = serve(except_for("log.appendBatch", losing, forward)), alice.log(fresh_name())
    with quorate.Client(GENESIS, front.url) as client, pytest.raises(quorate.OutcomeUnknownError) as raised:
        client.log(log.name).append("a")
    assert log.append("a", id=raised.value.id).index == 1
    with pytest.raises(quorate.IdConflictError):
        log.append("b", id=raised.value.id)
    assert log.find(raised.value.id, member="alice").entries[0].sequence == 1


def test_a_sealed_producer_goes_on_under_its_ids(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    producer = log.append("a").id.removesuffix("-1")
    log.append("b", id=f"{producer}-2")
    assert [(each.id, each.index) for each in log.append_all(["b", "c"])] == [(f"{producer}-{n}", n) for n in (2, 3)]
    assert data_of(log) == [b"a", b"b", b"c"]


def test_a_wrong_clock_leads_to_a_random_id(alice: quorate.Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("quorate._numbering._DEADLINE_SECONDS", -3600)
    assert not alice.log(fresh_name()).append("a").id.startswith("auto:")


def test_concurrent_appends_all_succeed(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    with ThreadPoolExecutor(8) as pool:
        assert sorted(each.index for each in pool.map(log.append, map(str, range(24)))) == list(range(1, 25))


def test_a_named_producer_resumes_and_fences_the_earlier_one(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    old = log.open_producer("importer")
    old.append_all([(1, "a"), (5, quorate.NewEntry("b", entry_key="k")), (6, "c")])
    with pytest.raises(ValueError, match="sequence must be from 7"):
        old.append(6, "again")
    old.append(9, "d")
    new = log.open_producer("importer")
    assert old.last_sequence == new.last_sequence == 9
    with pytest.raises(quorate.RpcError, match="producer") as raised:
        old.append(10, "late")
    assert raised.value.reason == "PRODUCER_FENCED"
    with pytest.raises(quorate.ClosedError, match="open it again"):
        old.append(11, "later")
    assert new.append(10**18 - 1, "e").index == 5
    assert [(entry.id, entry.producer, entry.sequence) for entry in log.read().entries] == [
        (None, "importer", sequence) for sequence in (1, 5, 6, 9, 10**18 - 1)
    ]


def test_entries_are_read_by_key(alice: quorate.Client) -> None:
    log, key, headers = alice.log(fresh_name()), b"\xff" * 1024, (("a", b"\0" * 40), ("a", b""))
    log.append("first", id="i" * 256, entry_key=key, headers=headers)
    log.append_all(quorate.NewEntry(str(number), entry_key=key if number % 3 else "other") for number in range(6))
    selection = log.read_by_key(key)
    assert [entry.index for entry in selection.entries] == [1, 3, 4, 6, 7]
    assert selection.entries[0].headers == headers
    assert log.find("i" * 256, member="alice").entries == selection.entries[:1]
    assert quorate.Verifier(GENESIS).verify_selection(selection.receipt, log.name, key) == selection
    assert [entry.index for entry in log.read_by_key(key, first=4, limit=2).entries] == [4, 6]
    assert log.read_by_key("unused").entries == log.read_by_key(key, first=8).entries == ()
    with pytest.raises(quorate.IdConflictError):
        log.append("first", id="i" * 256, entry_key=key)


def test_entries_that_are_deleted_at_once_are_proven_by_their_batches(alice: quorate.Client, serve: Serve) -> None:
    name = fresh_name()
    alice.call("log.share", {"log": name, "writers": [], "retentionMillis": 1})

    def trimming(params: Json) -> Json:
        answer = forward("log.appendBatch", params)
        alice.log(fresh_name()).append("a later block")
        alice.call("log.trim", {"log": name, "before": 1000})
        return answer

    with quorate.Client(GENESIS, serve(except_for("log.appendBatch", trimming, forward)).url) as client:
        log, keyed = client.log(name), quorate.NewEntry("a", entry_key="k", headers={"h": "v"})
        assert [each.index for each in log.append_all([("x", keyed), ("y", "b")])] == [1, 2]
        assert [each.index for each in log.append_all([("x", keyed), ("z", "c")])] == [1, 3]
        assert [each.index for each in log.open_producer("p").append_all([(3, keyed), (7, "b")])] == [4, 5]
        gone = log.append_all([keyed])[0]
        with pytest.raises(quorate.IdConflictError):
            log.append("other", id="y")
        with pytest.raises(quorate.OutcomeUnknownError, match="another id"):
            log.append("a", id=gone.id, entry_key="k", headers={"h": "v"})
        with pytest.raises(quorate.TrimmedError):
            log.find("x", member="alice")
        with pytest.raises(quorate.TrimmedError):
            log.read_by_key("k", first=1)
        assert log.read_by_key("k").oldest == 7
