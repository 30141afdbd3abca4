"""Reading and following, at honest and dishonest nodes."""

from collections.abc import Iterable
from itertools import islice

import pytest

import quorate
from fake_chain import LOG, NOT_FOUND, STALE, Chain, Clients, except_for
from servers import Json, Serve, error, http, unreachable


def data(entries: Iterable[quorate.Entry], count: int | None = None) -> str:
    return b"".join(entry.data for entry in islice(entries, count)).decode()


@pytest.fixture
def after_b(serve: Serve, connect: Clients) -> quorate.Position:
    return connect(serve(Chain(*"ab").node())).log(LOG).read().position


def test_a_reader_resumes_after_each_form_of_a_position(
    after_b: quorate.Position, serve: Serve, connect: Clients
) -> None:
    log = connect(serve(Chain(*"abcd").node())).log(LOG)
    for text in (str(after_b), f"2:{after_b.hash}", "2"):
        assert data(log.read(after=text).entries) == data(log.follow(after=text), 2) == "cd"


@pytest.mark.parametrize("history", ["aX", "Xb", "aXc"])
def test_another_history_stops_a_reader(
    history: str, after_b: quorate.Position, serve: Serve, connect: Clients
) -> None:
    with pytest.raises(quorate.HistoryChangedError, match="running hash"):
        next(connect(serve(Chain(*history).node())).log(LOG).follow(after=after_b))


def test_only_a_position_without_a_chain_continues_on_another(after_b: quorate.Position, serve: Serve) -> None:
    restarted = Chain(*"abc", name="restarted")
    with quorate.Client(restarted.genesis, serve(restarted.node()).url) as client:
        assert data(client.log(LOG).read(after=f"2:{after_b.hash}").entries) == "c"
        with pytest.raises(quorate.ChainChangedError):
            client.log(LOG).follow(after=after_b)


@pytest.mark.parametrize("names_its_chain", [False, True])
def test_a_follower_stops_if_every_reachable_node_is_on_another_chain(
    names_its_chain: bool, serve: Serve, connect: Clients
) -> None:
    node, restarted = serve(Chain(*"abc").node()), Chain(name="restarted")
    entries = connect(node, unreachable()).log(LOG).follow()
    assert data(entries, 3) == "abc"
    node.answer = (lambda *_: error(STALE, chainId=restarted.genesis.chain_id)) if names_its_chain else restarted.node()
    with pytest.raises(quorate.ChainChangedError, match=restarted.genesis.chain_id):
        next(entries)


def test_a_node_on_another_chain_is_skipped(serve: Serve, connect: Clients) -> None:
    log = connect(serve(Chain("x", name="other").node()), serve(Chain("a").node())).log(LOG)
    assert data(log.read().entries) == "a"


def test_a_shorter_log_ends_a_read_unless_another_node_has_more(
    after_b: quorate.Position, serve: Serve, connect: Clients
) -> None:
    behind = serve(Chain("a").node())
    with pytest.raises(quorate.BehindPositionError, match="ends at index 1"):
        connect(behind).log(LOG).read(after=after_b)
    assert data(connect(behind, serve(Chain(*"abc").node())).log(LOG).read(after=after_b).entries) == "c"


def test_a_follower_says_that_a_log_is_shorter_and_waits(
    after_b: quorate.Position, serve: Serve, connect: Clients, caplog: pytest.LogCaptureFixture
) -> None:
    states = [Chain(*"abc"), Chain("a")]
    node = serve(lambda *call: states.pop().node()(*call))
    assert data(connect(node).log(LOG).follow(after=after_b), 1) == "c"
    assert "ends at index 1, before the position 2" in caplog.text


def test_a_follower_outlasts_its_timeout(serve: Serve, connect: Clients, caplog: pytest.LogCaptureFixture) -> None:
    honest = Chain("a").node()
    node = serve(lambda *call: honest(*call) if "keeps trying" in caplog.text else error(STALE))
    assert data(connect(node, timeout=0.3).log(LOG).follow(), 1) == "a"


def test_a_follower_takes_no_entry_from_the_answer_that_ends_its_wait(serve: Serve, connect: Clients) -> None:
    chain = Chain("a")

    def wait(params: Json) -> Json:
        return {"result": {"entries": [{"index": chain.add(b"b"), "data": "X", "dataHex": "58"}]}}

    assert data(connect(serve(except_for("log.read", wait, chain.node()))).log(LOG).follow(), 3) == "abb"


@pytest.mark.parametrize(("last", "expected"), [(0, "d"), (2, "bcd"), (9, "abcd")])
def test_the_last_entries_count_from_the_call(last: int, expected: str, serve: Serve, connect: Clients) -> None:
    chain = Chain(*"abc")
    entries = connect(serve(chain.node())).log(LOG).follow(last=last)
    chain.add(b"d")
    assert data(entries, len(expected)) == expected


def test_a_wait_without_an_entry_returns_the_end_of_the_log(serve: Serve, connect: Clients) -> None:
    page = connect(serve(Chain(*"ab").node())).log(LOG).read(last=0, wait=0.05)
    assert (page.entries, page.position.index) == ((), 2)


def test_a_deleted_entry_is_an_error_with_the_oldest_index(serve: Serve, connect: Clients) -> None:
    chain = Chain(*"abc")
    chain.oldest = 3
    with pytest.raises(quorate.TrimmedError) as raised:
        connect(serve(chain.node())).log(LOG).read(after="1")
    assert raised.value.oldest == 3


@pytest.mark.parametrize("last", [None, 99])
def test_a_reader_gets_the_oldest_entries_although_each_index_that_it_learns_has_expired(
    last: int | None, serve: Serve, connect: Clients
) -> None:
    chain = Chain(*"a" * 100)

    def expire(params: Json) -> Json:
        chain.oldest += 3
        return chain.node()("chain.receipt", params)

    log = connect(serve(except_for("chain.receipt", expire, chain.node()))).log(LOG)
    assert log.read(last=last).entries[0].index == chain.oldest < 50
    assert next(log.follow(last=last)).index == chain.oldest < 50


def test_a_node_cannot_hide_the_oldest_entry(serve: Serve, connect: Clients) -> None:
    honest = Chain(*"ab").node()
    with pytest.raises(quorate.VerificationError, match="lacks the oldest entry"):
        connect(serve(lambda method, params: honest(method, {"fromIndex": 2} | params))).log(LOG).read()


def test_a_node_cannot_hide_entries_by_saying_that_they_were_deleted(serve: Serve, connect: Clients) -> None:
    honest, lie = Chain(*"ab").node(), error(NOT_FOUND, code="TRIMMED", oldest=2)
    node = serve(lambda method, params: lie if params["fromIndex"] == 1 else honest(method, params))
    with pytest.raises(quorate.VerificationError, match="proves that it is kept"):
        connect(node).log(LOG).read(after="0")


def test_a_follower_asks_for_smaller_pages_until_one_arrives(serve: Serve, connect: Clients) -> None:
    honest = Chain(*"a" * 200).node()
    node = serve(lambda method, params: honest(method, params) if params["limit"] <= 1024 else http(504))
    assert data(connect(node, timeout=0.3).log(LOG).follow(), 200) == "a" * 200


def test_a_follower_that_is_behind_takes_one_request_for_each_full_receipt(serve: Serve, connect: Clients) -> None:
    node = serve(Chain(*"a" * 8200).node())
    assert len(data(connect(node).log(LOG).follow(), 8200)) == 8200
    assert node.methods == ["chain.receipt"] * 2


def test_an_entry_is_found_by_its_member_and_id(serve: Serve, connect: Clients) -> None:
    chain = Chain("a")
    chain.add(b"b", "x", "bob")
    log = connect(serve(chain.node())).log(LOG)
    found = log.find("x", member="bob")
    assert found and quorate.Verifier(chain.genesis).verify_range(found.receipt, LOG, 2, 2).entries[0].data == b"b"
    assert log.find("x", member="alice") is None
    chain.oldest = 3
    with pytest.raises(quorate.TrimmedError):
        log.find("x", member="bob")


def test_a_node_cannot_deny_an_id_by_the_absence_of_another(serve: Serve, connect: Clients) -> None:
    honest = Chain().node()
    with pytest.raises(quorate.VerificationError, match='"claim"'):
        connect(serve(lambda method, params: honest(method, params | {"key": "other"}))).log(LOG).find(
            "x", member="bob"
        )


def test_a_block_beyond_the_maximum_age_is_refused(serve: Serve, connect: Clients) -> None:
    chain = Chain("a")
    chain.age_seconds = 600
    with pytest.raises(quorate.VerificationError, match='"age"'):
        connect(serve(chain.node())).log(LOG).read()
    assert connect(serve(chain.node()), max_age=3600).log(LOG).read().newest == 1


def test_a_client_never_goes_back_to_an_older_block(serve: Serve, connect: Clients) -> None:
    node, older = serve(Chain(*"ab").node()), Chain("a").node()
    log = connect(node).log(LOG)
    log.read()
    node.answer = lambda method, params: older(method, {**params, "minHeight": 0})
    with pytest.raises(quorate.VerificationError, match='"height"'):
        log.read()
