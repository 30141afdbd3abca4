"""Many entries in their order."""

from typing import Any

import pytest

import quorate
from fake_chain import FAILED, LOG, Chain, Clients, except_for
from servers import Json, Raw, Serve, error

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


def test_a_batch_is_bounded_in_entries_and_bytes(serve: Serve, connect: Clients) -> None:
    sizes, honest = list[int](), Chain().node()

    def count(params: Json) -> Json:
        sizes.append(len(params["entries"]))
        return honest("log.appendBatch", params)

    entries = [(str(number), b"") for number in range(257)] + [("large", bytes(61_440)), ("last", b"")]
    connect(serve(except_for("log.appendBatch", count, honest))).log(LOG).append_all(entries)
    assert sizes == [256, 1, 1, 1]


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


@pytest.mark.parametrize(
    ("answer", "expected"), [(Raw(), "aaauuuu"), (error(FAILED, code="STATE_QUOTA_EXCEEDED"), "aaannnn")]
)
def test_a_failure_says_what_became_of_each_entry_and_the_call_can_be_resumed(
    answer: Json | Raw, expected: str, chain: Chain, serve: Serve, connect: Clients
) -> None:
    honest = chain.node()
    node = serve(
        except_for("log.appendBatch", lambda p: answer if chain.entries else honest("log.appendBatch", p), honest)
    )
    log = connect(node).log(LOG)
    stopped = failure(log, timeout=2)
    assert (statuses(stopped.outcomes), stopped.member) == (expected, "alice")
    node.answer = honest
    log.append_all([e for e, o in zip(ENTRIES, stopped.outcomes, strict=True) if not o.index], member=stopped.member)
    assert written(chain) == ENTRIES


def test_a_conflict_stops_the_call(chain: Chain, serve: Serve, connect: Clients) -> None:
    chain.add(b"other", "id-4")
    stopped = failure(connect(serve(chain.node())).log(LOG))
    assert statuses(stopped.outcomes) == "aaaacnn"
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


@pytest.mark.parametrize(
    "bad", [("id-0", "again"), ("", "x"), ("x", bytes(61_441)), (None, "x"), ("x", 1), "ab", ("x",)]
)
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
