"""Many entries in their order."""

from collections.abc import Callable
from typing import Any

import pytest

import quorate
from fake_chain import FAILED, LOG, Chain, Clients, except_for
from quorate._batches import MAX_TRANSACTIONS, batch_of
from quorate._entries import Pending, content_of
from servers import Answer, Json, Raw, Serve, error, http

ENTRIES = [(f"id-{number}", f"data {number}") for number in range(7)]


@pytest.fixture
def chain() -> Chain:
    chain = Chain()
    chain.batch_limit = 3
    return chain


def written(chain: Chain) -> list[tuple[str, str]]:
    return [(entry.id, entry.data.decode()) for entry in chain.entries if entry.member == "alice"]


def statuses(outcomes: list[quorate.Outcome]) -> str:
    return "".join(outcome.status[0] for outcome in outcomes)


def failure(log: quorate.Log, **options: Any) -> quorate.IncompleteAppendError:
    with pytest.raises(quorate.IncompleteAppendError) as raised:
        log.append_all(ENTRIES, **options)
    return raised.value


def test_entries_keep_their_order_between_those_of_another_writer(chain: Chain, serve: Serve, connect: Clients) -> None:
    def interleaved(params: Json) -> Json:
        chain.add(b"other", member="bob")
        return chain.node()("log.appendBatch", params)

    log = connect(serve(except_for("log.appendBatch", interleaved, chain.node()))).log(LOG)
    assert [outcome.index for outcome in log.append_all(iter(ENTRIES[:5]))] == [2, 3, 4, 6, 7]
    assert statuses(log.append_all(ENTRIES)) == "rrrrraa"
    assert written(chain) == ENTRIES


@pytest.mark.parametrize(
    ("size", "transactions", "expected"),
    [(0, 1, 256), (8000, 1, 6), (61_440, 1, 1), (0, MAX_TRANSACTIONS, 4096), (61_440, MAX_TRANSACTIONS, 8)],
)
def test_a_batch_is_bounded_in_entries_and_bytes(size: int, transactions: int, expected: int) -> None:
    assert len(batch_of([Pending("a", content_of(bytes(size)))] * 5000, 0, transactions, False)) == expected


def sizing(sizes: list[int], special: Callable[[int], Json | Raw | None]) -> Answer:
    """A node that notes the size of each batch, and is honest unless `special` has an answer for that size."""
    honest = Chain().node()

    def answer(params: Json) -> Json | Raw:
        sizes.append(len(params["entries"]))
        return special(sizes[-1]) or honest("log.appendBatch", params)

    return except_for("log.appendBatch", answer, honest)


def numbered(count: int) -> list[tuple[str, str]]:
    return [(str(number), "") for number in range(count)]


def test_batches_grow_and_each_is_proven_by_one_receipt(serve: Serve, connect: Clients) -> None:
    sizes: list[int] = []
    node = serve(sizing(sizes, lambda _: None))
    assert connect(node, timeout=3600).log(LOG).append_all(numbered(2000))[-1].index == 2000
    assert (sizes, node.methods.count("chain.receipt")) == ([256, 512, 1024, 208], 4)


@pytest.mark.parametrize("refusal", [error(-32602), http(413)], ids=["by the node", "by a proxy"])
def test_a_large_batch_that_fails_is_repeated_at_the_first_size(
    refusal: Json | Raw, serve: Serve, connect: Clients
) -> None:
    sizes: list[int] = []
    node = serve(sizing(sizes, lambda size: refusal if size > 256 else None))
    assert connect(node, timeout=3600).log(LOG).append_all(numbered(700))[-1].index == 700
    assert sizes == [256, 444, 256, 188]


def test_all_entries_of_a_lost_large_batch_stay_unknown(serve: Serve, connect: Clients) -> None:
    answers = iter([None, Raw()])
    node = serve(sizing([], lambda _: next(answers, error(FAILED))))
    with pytest.raises(quorate.IncompleteAppendError) as raised:
        connect(node, timeout=3600).log(LOG).append_all(numbered(800))
    assert statuses(raised.value.outcomes) == "a" * 256 + "u" * 512 + "n" * 32


@pytest.mark.parametrize("count", [3, 2, 0, 7])
def test_each_transaction_of_a_batch_is_proven(count: int, serve: Serve, connect: Clients) -> None:
    chain = Chain()
    chain.transaction_limit = 3

    def expiring(params: Json) -> Json:
        answer = chain.node()("log.appendBatch", params)
        answer["result"]["earlier"][0]["count"], chain.oldest = count, 5
        return answer

    log = connect(serve(except_for("log.appendBatch", expiring, chain.node()))).log(LOG)
    if count == 3:
        assert statuses(log.append_all(ENTRIES)) == "a" * 7
    else:
        assert statuses(failure(log).outcomes) == "u" * 7


def test_a_lost_answer_is_repeated_and_all_batches_go_to_one_member(
    chain: Chain, serve: Serve, connect: Clients
) -> None:
    def dies_in_the_second_batch(params: Json) -> Json | Raw:
        answer = chain.node()("log.appendBatch", params)
        return answer if len(chain.entries) <= 3 else Raw()

    first = serve(except_for("log.appendBatch", dies_in_the_second_batch, chain.node()))
    assert (
        statuses(connect(first, serve(chain.node("bob")), serve(chain.node())).log(LOG).append_all(ENTRIES))
        == "aaarrra"
    )
    assert written(chain) == ENTRIES and len(chain.entries) == len(ENTRIES)


@pytest.mark.parametrize("answer", [Raw(), error(FAILED, code="STATE_QUOTA_EXCEEDED")])
def test_a_failure_says_what_became_of_each_entry_and_the_call_can_be_resumed(
    answer: Json | Raw, chain: Chain, serve: Serve, connect: Clients
) -> None:
    honest = chain.node()
    node = serve(
        except_for("log.appendBatch", lambda p: answer if chain.entries else honest("log.appendBatch", p), honest)
    )
    log = connect(node).log(LOG)
    stopped = failure(log, timeout=2)
    assert (statuses(stopped.outcomes), stopped.member) == ("aaauuuu", "alice")  # the first call may have sent all
    node.answer = honest
    log.append_all([e for e, o in zip(ENTRIES, stopped.outcomes, strict=True) if not o.index], member=stopped.member)
    assert written(chain) == ENTRIES


@pytest.mark.parametrize(("used", "expected"), [("id-1", "acnnnnn"), ("id-4", "aaaacuu")])
def test_a_conflict_stops_the_call(used: str, expected: str, chain: Chain, serve: Serve, connect: Clients) -> None:
    """A call that was answered in part, without a conflict, may have sent the rest."""
    chain.add(b"other", used)
    stopped = failure(connect(serve(chain.node())).log(LOG))
    assert statuses(stopped.outcomes) == expected
    assert isinstance(stopped.cause, quorate.IdConflictError)


@pytest.mark.parametrize("lie", ["reverses", "drops one", "alters one", "answers none"])
def test_a_node_that_appends_something_else_is_caught(lie: str, chain: Chain, serve: Serve, connect: Clients) -> None:
    def forge(params: Json) -> Json:
        a, b, c = params["entries"][:3]
        sent = {"reverses": [c, b, a], "drops one": [a, c], "alters one": [a, b | {"dataHex": ""}], "answers none": []}
        result = chain.node()("log.appendBatch", {"entries": sent[lie]})["result"]
        return {"result": result | {"entries": result["entries"][:: -1 if lie == "reverses" else 1]}}

    assert (
        statuses(failure(connect(serve(except_for("log.appendBatch", forge, chain.node()))).log(LOG)).outcomes)
        == "u" * 7
    )


def test_entries_that_have_already_expired_are_proven_by_their_transaction(
    chain: Chain, serve: Serve, connect: Clients
) -> None:
    log = connect(serve(chain.node())).log(LOG)
    log.append_all(ENTRIES)
    chain.oldest = 5
    assert [outcome.index for outcome in log.append_all(ENTRIES)] == [1, 2, 3, 4, 5, 6, 7]


@pytest.mark.parametrize("bad", [("id-0", "again"), ("", "x"), ("x", bytes(61_441)), (1, "x"), ("x", 1), None, ("x",)])
def test_one_bad_entry_keeps_all_from_being_sent(bad: Any, chain: Chain, serve: Serve, connect: Clients) -> None:
    node = serve(chain.node())
    with pytest.raises((TypeError, ValueError), match="nothing was appended"):
        connect(node).log(LOG).append_all([*ENTRIES, bad])
    assert node.methods == []


def test_a_new_log_is_reported(chain: Chain, serve: Serve, connect: Clients, caplog: pytest.LogCaptureFixture) -> None:
    def creating(params: Json) -> Json:
        return {"result": chain.node()("log.append", params)["result"] | {"created": True}}

    assert connect(serve(except_for("log.append", creating, chain.node()))).log(LOG).append("a").created
    assert f"has created the log {LOG}" in caplog.text
