"""Temporary producers, and what the client does where they or base64 are unknown."""

import json
import os
import re
import threading
from concurrent.futures import ThreadPoolExecutor
from itertools import count

import pytest

import quorate
from fake_chain import FAILED, LOG, NOT_FINAL_IN_TIME, Chain, Clients, except_for
from quorate import _numbering
from quorate._answers import required_bytes
from quorate._batches import MAX_TRANSACTIONS, batch_of
from quorate._endpoint import INVALID_PARAMS, _shortest
from quorate._entries import Pending, content_of
from servers import Json, Raw, Serve, error


class ProducerChain(Chain):
    """Takes the batches of each producer in the order of their numbers."""

    def __init__(self) -> None:
        super().__init__()
        self.turn = threading.Condition()
        self._indexes: dict[tuple[str, str], list[int]] = {}

    def numbered(self, member: str, params: Json) -> Json:
        producer, previous, claims = params["producer"], params["previous"], []
        with self.turn:
            indexes = self._indexes.setdefault((member, producer), [])
            if not self.turn.wait_for(lambda: len(indexes) >= previous, 5):
                return error(NOT_FINAL_IN_TIME)
            for sequence, entry in enumerate(params["entries"][: self.batch_limit], previous + 1):
                if is_new := sequence > len(indexes):
                    data = required_bytes(entry, "dataHex")
                    indexes.append(self.add(data, "", member, producer=producer, sequence=sequence))
                claims.append({"outcome": "appended" if is_new else "repeated", "index": indexes[sequence - 1]})
            self.turn.notify_all()
            return {"result": {"entries": claims, "height": self.height, "txId": "0" * 64}}

    def range(self, first: int, limit: int) -> bytes:
        with self.turn:
            return super().range(first, limit)


def producer_of(result: quorate.Appended | quorate.Outcome) -> str:
    return result.id.rpartition("-")[0]


def test_appends_share_a_producer_until_it_is_old(
    serve: Serve, connect: Clients, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = serve(ProducerChain().node())
    client = connect(node)
    first = client.log(LOG).append("a")
    assert re.fullmatch(r"auto:\d{10}:[\w-]{16}-1", first.id)
    assert node.methods == ["system.identity", "chain.upgrade", "log.appendBatch", "chain.receipt"]
    assert [each.id for each in client.log(LOG).append_all(["b", (None, "c")])] == [
        f"{producer_of(first)}-{number}" for number in (2, 3)
    ]
    assert not client.log(LOG).append("d", if_index=4).id.startswith("auto:")
    monkeypatch.setattr(_numbering, "_MAX_AGE_SECONDS", 0)
    assert producer_of(client.log(LOG).append("e")) != producer_of(first)


def test_a_forked_process_has_its_own_producers(
    serve: Serve, connect: Clients, monkeypatch: pytest.MonkeyPatch
) -> None:
    log = connect(serve(ProducerChain().node())).log(LOG)
    first = log.append("a")
    monkeypatch.setattr(os, "getpid", lambda: -1)
    assert producer_of(log.append("b")) != producer_of(first)


def test_an_append_neither_waits_for_another_nor_fails_with_it(serve: Serve, connect: Clients) -> None:
    honest, arrived, released = ProducerChain().node(), threading.Event(), threading.Event()

    def holding(params: Json) -> Json:
        if params["entries"] != [{"dataHex": b"held".hex()}]:
            return honest("log.appendBatch", params)
        arrived.set()
        released.wait(30)
        return error(FAILED)

    log = connect(serve(except_for("log.appendBatch", holding, honest))).log(LOG)
    first = log.append("a")
    with ThreadPoolExecutor() as pool:
        held = pool.submit(log.append, "held")
        assert arrived.wait(30)
        second = log.append("b")
        released.set()
        assert isinstance(held.exception(), quorate.RpcError)
    assert producer_of(first) != producer_of(second) == producer_of(log.append("c"))


def test_the_numbers_of_one_member_are_not_sent_to_another(serve: Serve, connect: Clients) -> None:
    chain = ProducerChain()
    alice, bob = serve(chain.node()), serve(chain.node("bob"))
    log = connect(alice, bob).log(LOG)
    log.append("a")
    alice.answer = lambda *_: Raw()
    assert (log.append("b").index, "log.appendBatch" in bob.methods) == (2, False)
    assert log.append("c").id.endswith("-1")


LARGE = [number.to_bytes(24_000) for number in range(260)]


def test_four_requests_are_under_way_and_no_more(serve: Serve, connect: Clients) -> None:
    chain, waiting, most, turns = ProducerChain(), set(), [], count(1)

    def counting(params: Json) -> Json:
        with chain.turn:
            waiting.add(params["previous"])
            most.append(len(waiting))
            chain.turn.notify_all()
            # Requests may overtake each other, and holding the sixth would keep the client from sending more.
            chain.turn.wait_for(lambda: len(chain.entries) >= params["previous"], 30)
            if next(turns) == 7:
                chain.turn.wait_for(lambda: len(waiting) == 4, 30)
            answer = chain.numbered("alice", params)
            waiting.remove(params["previous"])
        return answer

    connect(serve(except_for("log.appendBatch", counting, chain.node())), timeout=3600).log(LOG).append_all(LARGE)
    assert ([entry.data for entry in chain.entries], max(most)) == (LARGE, 4)


@pytest.mark.parametrize("recovers", [True, False])
def test_the_requests_after_an_incomplete_one_are_abandoned(recovers: bool, serve: Serve, connect: Clients) -> None:
    chain, ended, seen = ProducerChain(), threading.Event(), []

    def stopping(params: Json) -> Json:
        previous, entries = params["previous"], params["entries"]
        if previous < 130 < previous + len(entries):
            params["entries"] = entries[: 130 - previous]
        elif previous == 130:
            seen.append(previous)
            return chain.numbered("alice", params) if recovers else error(FAILED, code="WINDOW_FULL")
        elif previous > 130 and not seen:
            ended.wait(60)
            return error(NOT_FINAL_IN_TIME)
        return chain.numbered("alice", params)

    log = connect(serve(except_for("log.appendBatch", stopping, chain.node())), timeout=3600).log(LOG)
    try:
        outcomes = log.append_all(LARGE)
    except quorate.IncompleteAppendError as stopped:
        outcomes = stopped.outcomes
    ended.set()
    assert re.fullmatch("a{130}[ar]{130}" if recovers else "a{130}u+n*", "".join(each.status[0] for each in outcomes))
    assert [entry.data for entry in chain.entries] == LARGE[: None if recovers else 130]


@pytest.mark.parametrize(
    "refusal", [error(INVALID_PARAMS), error(FAILED, code="OLD_LOG_MODULE"), error(FAILED, code="PRODUCER_FENCED")]
)
@pytest.mark.parametrize("pause", [3600, 0])
def test_after_a_refusal_entries_go_under_their_ids_and_producers_pause(
    refusal: Json, pause: int, serve: Serve, connect: Clients, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_numbering, "_PAUSE_SECONDS", pause)
    chain, refused = Chain(), []
    chain.numbered = lambda _, params: refused.append(params["producer"]) or refusal
    log = connect(serve(chain.node())).log(LOG)
    results = [*log.append_all(["a", "b"]), log.append("c")]
    assert [entry.id for entry in chain.entries] == [result.id for result in results]
    assert (results[1].id, len(set(refused))) == (f"{refused[0]}-2", 1 if pause else 2)


@pytest.mark.parametrize("reason", ["TOO_MANY_PRODUCERS", "PRODUCER_EXPIRED"])
def test_entries_get_random_ids_if_no_producer_can_begin(reason: str, serve: Serve, connect: Clients) -> None:
    chain = Chain()
    chain.numbered = lambda *_: error(FAILED, code=reason)
    node = serve(chain.node())
    results = [connect(node).log(LOG).append("a"), *connect(node).log(LOG).append_all(["b"])]
    assert [(result.index, len(result.id)) for result in results] == [(1, 32), (2, 32)]


def test_a_lost_attempt_still_counts_after_the_producer_is_refused(serve: Serve, connect: Clients) -> None:
    node = except_for("log.append", lambda _: error(FAILED), Chain().node())
    with pytest.raises(quorate.OutcomeUnknownError, match=r"with the id 'auto:.*-1'"):
        connect(serve(except_for("log.appendBatch", lambda _: Raw(), node)), serve(node)).log(LOG).append("a")


@pytest.mark.parametrize("change", [{"sequence": 2}, {"entry_key": b"k"}, {"headers": [{"name": "h"}]}])
def test_an_entry_with_another_number_key_or_header_is_no_proof(change: Json, serve: Serve, connect: Clients) -> None:
    chain = Chain()

    def forging(member: str, params: Json) -> Json:
        index = chain.add(b"a", **{"producer": params["producer"], "sequence": 1} | change)
        return {"result": {"entries": [{"index": index}], "height": chain.height}}

    chain.numbered = forging
    with pytest.raises(quorate.OutcomeUnknownError, match="is not the one that was appended"):
        connect(serve(chain.node())).log(LOG).append("a")


def test_find_believes_an_index_only_with_its_entry(serve: Serve, connect: Clients) -> None:
    node = except_for("log.find", lambda _: {"result": {"index": 1}}, Chain("a").node())
    with pytest.raises(quorate.VerificationError, match="does not have the id"):
        connect(serve(node)).log(LOG).find("other", member="alice")


@pytest.mark.parametrize(
    "content",
    [content_of(bytes(size)) for size in (32, 188, 3001, 61_440)] + [content_of("", "k" * 32, [("\0", "v")] * 64)],
    ids=range(5),
)
def test_a_numbered_batch_fits_into_a_request(content: object) -> None:
    batch = batch_of([Pending("", content)] * 5000, 0, MAX_TRANSACTIONS, True)
    entries = [entry.content.as_params() | {"sequence": 10**18 - 1} for entry in batch]
    assert len(json.dumps(entries, separators=(",", ":"), default=_shortest)) < (1 << 20) - 4000


def test_a_node_that_refuses_base64_gets_hex_from_then_on(serve: Serve, connect: Clients) -> None:
    honest, values = Chain().node(), []

    def old(params: Json) -> Json:
        values.append(params["valueHex"][:7])
        refusal = error(INVALID_PARAMS, "valueHex must be hexadecimal digits, two per byte")
        return refusal if values[-1] == "base64:" else honest("kv.put", params)

    node = serve(except_for("kv.put", old, honest))
    client = connect(node)
    for size in (32, 33, 33):
        client.store.put("alice/a", bytes(size))
    assert values == ["0000000", "base64:", "0000000", "0000000"]
    client.call("log.get")
    assert "&lean=true&bytes=base64" in node.paths[-2] and "lean" not in node.paths[-1]
