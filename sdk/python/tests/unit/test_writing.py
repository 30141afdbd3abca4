"""When a write is repeated, and what is proven about it."""

import pytest

import quorate
from fake_chain import FAILED, LOG, NOT_FINAL_IN_TIME, OVERLOADED, REFUSED, STALE, Chain, Clients, except_for
from servers import Answer, Json, Raw, Serve, error, http, unreachable

CHAIN_MISMATCH = -32013

ambiguous = pytest.mark.parametrize(
    "failure",
    [Raw(), http(502), error(NOT_FINAL_IN_TIME), error(OVERLOADED, txId="00")],
    ids=["lost connection", "502", "not final in time", "overloaded after sending"],
)


def losing(method: str, failure: Json | Raw, node: Answer) -> Answer:
    """Executes the method, and then answers with the failure."""

    def execute(params: Json) -> Json | Raw:
        node(method, params)
        return failure

    return except_for(method, execute, node)


@ambiguous
def test_an_append_is_repeated_only_at_the_same_member(failure: Json | Raw, serve: Serve, connect: Clients) -> None:
    chain = Chain()
    first, bob, second = (
        serve(losing("log.append", failure, chain.node())),
        serve(chain.node("bob")),
        serve(chain.node()),
    )
    appended = connect(first, bob, second).log(LOG).append("a")
    assert [(entry.index, entry.id) for entry in chain.entries] == [(appended.index, appended.id)]
    assert "log.append" in second.methods
    assert "log.append" not in bob.methods


def test_an_unknown_outcome_says_how_to_repeat_the_append(serve: Serve, connect: Clients) -> None:
    chain = Chain()
    alice = serve(losing("log.append", Raw(), chain.node()))
    log = connect(alice, serve(chain.node("bob"))).log(LOG)
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        log.append("a", timeout=1)
    alice.answer = chain.node()
    assert log.append("a", id=raised.value.id, member=raised.value.member).index == len(chain.entries) == 1
    assert alice.methods.count("system.identity") == 1


def test_a_write_that_is_left_out_has_an_unknown_outcome_and_says_why(serve: Serve, connect: Clients) -> None:
    late = error(NOT_FINAL_IN_TIME, leftOut="its module is faulty")
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        connect(serve(except_for("kv.put", lambda _: late, Chain().node()))).store.put("alice/colour", "blue")
    assert isinstance(raised.value.cause, quorate.RpcError)
    assert raised.value.cause.left_out == "its module is faulty"


def test_a_later_refusal_does_not_hide_an_unknown_outcome(serve: Serve, connect: Clients) -> None:
    node = Chain().node()
    refusing = serve(except_for("log.append", lambda _: error(FAILED, code="NOT_OWNER"), node))
    with pytest.raises(quorate.OutcomeUnknownError):
        connect(serve(losing("log.append", Raw(), node)), refusing).log(LOG).append("a")


def test_an_index_that_a_pending_attempt_can_still_get_leaves_the_outcome_unknown(
    serve: Serve, connect: Clients
) -> None:
    node = Chain().node()
    with pytest.raises(quorate.OutcomeUnknownError):
        connect(serve(except_for("log.append", lambda _: Raw(), node)), serve(node)).log(LOG).append("a", if_index=2)


@ambiguous
def test_other_writes_are_not_repeated_if_they_may_have_run(
    failure: Json | Raw, serve: Serve, connect: Clients
) -> None:
    node = Chain().node()
    first, second = serve(losing("kv.put", failure, losing("log.attest", failure, node))), serve(node)
    with pytest.raises(quorate.OutcomeUnknownError):
        connect(first, second).store.put("alice/colour", "blue")
    with pytest.raises(quorate.OutcomeUnknownError):
        connect(first, second).call("log.attest", {"log": LOG})
    assert (first.methods.count("kv.put"), first.methods.count("log.attest"), second.methods) == (1, 1, [])


@pytest.mark.parametrize(
    ("method", "failure"),
    [
        ("kv.put", error(REFUSED, code="OVERLOADED", lagging=True)),
        ("kv.put", error(OVERLOADED)),
        ("kv.put", http(401)),
        ("kv.put", error(CHAIN_MISMATCH, chainId="0" * 64)),
        ("chain.upgrade", error(STALE)),
        ("chain.upgrade", Raw()),
        ("chain.upgrade", {"result": {"asOf": {"chainId": "0" * 64}}}),
    ],
    ids=["lagging", "overloaded", "401", "mismatch", "stale", "closed before the write", "another chain"],
)
def test_a_write_fails_over_if_nothing_was_sent(
    method: str, failure: Json | Raw, serve: Serve, connect: Clients
) -> None:
    chain = Chain()
    second = serve(chain.node())
    client = connect(unreachable(), serve(except_for(method, lambda _: failure, chain.node())), second)
    assert [client.store.put("alice/colour", "blue").id] == list(chain.transactions)
    assert "kv.put" in second.methods


@pytest.mark.parametrize("method", ["kv.put", "token.revoke"])
def test_a_write_names_its_chain_and_a_refusal_by_another_has_no_effect(
    method: str, serve: Serve, connect: Clients
) -> None:
    chain, other = Chain(), "0" * 64
    node = serve(except_for(method, lambda _: error(CHAIN_MISMATCH, chainId=other), chain.node()))
    with pytest.raises(quorate.ChainChangedError, match=f"{other}.*{chain.genesis.chain_id}"):
        connect(node).call(method)
    assert node.paths[node.methods.index(method)].endswith(f"&chainId={chain.genesis.chain_id}")


def test_a_write_that_reaches_no_node_is_known_to_have_had_no_effect(connect: Clients) -> None:
    with pytest.raises(quorate.UnavailableError):
        connect(unreachable()).log(LOG).append("a", timeout=0.1)


@pytest.mark.parametrize("method", ["log.append", "kv.put"])
def test_a_write_waits_at_its_node_while_the_chain_is_overloaded(method: str, serve: Serve, connect: Clients) -> None:
    node, waits = Chain().node(), [1, 1, None, 7_200_000]

    def overloaded(params: Json) -> Json:
        wait = waits.pop(0)
        return error(REFUSED, code="MEMPOOL_FULL", retryAfterMillis=wait) if wait else node(method, params)

    first, second = serve(except_for(method, overloaded, node)), serve(node)
    client = connect(first, second, timeout=3600)

    def write() -> object:
        return client.log(LOG).append("a") if method == "log.append" else client.store.put("alice/a", "b")

    write()
    with pytest.raises(quorate.UnavailableError, match=f"retry in 7200.0 s.*{first.url}"):
        write()
    assert (waits, second.methods) == ([], [])


def test_a_refused_append_is_not_offered_to_another_node(serve: Serve, connect: Clients) -> None:
    node = Chain().node()
    first, second = serve(except_for("log.append", lambda _: error(FAILED, code="TERMS_CHANGED"), node)), serve(node)
    with pytest.raises(quorate.TermsChangedError, match=first.url):
        connect(first, second).log(LOG).append("a", if_revision=1)
    assert second.methods == []


def test_only_a_known_read_is_repeated_by_a_generic_call(serve: Serve, connect: Clients) -> None:
    second = serve(Chain().node())
    client = connect(serve(lambda *_: Raw()), second)
    assert client.call("log.agreement", {"log": LOG}) == {}
    with pytest.raises(quorate.OutcomeUnknownError):
        client.call("token.revoke", {"name": "shop"})
    assert second.methods == ["log.agreement"]


def assert_unproven(raised: pytest.ExceptionInfo[quorate.OutcomeUnknownError], check: str) -> None:
    assert isinstance(raised.value.__cause__, quorate.VerificationError)
    assert raised.value.__cause__.check == check


@pytest.mark.parametrize(
    ("member", "change"),
    [("alice", {"dataHex": "00"}), ("alice", {"id": "other"}), ("bob", {}), ("alice", {"ifIndex": 9})],
    ids=["data", "id", "member", "a condition that fails"],
)
def test_a_node_that_appends_something_else_is_caught(
    member: str, change: Json, serve: Serve, connect: Clients
) -> None:
    chain = Chain()
    node = except_for("log.append", lambda params: chain.node(member)("log.append", params | change), chain.node())
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        connect(serve(node)).log(LOG).append("a")
    assert_unproven(raised, "claim")


@pytest.mark.parametrize("index", [None, 1], ids=["no index", "the index of a deleted entry"])
def test_the_transaction_of_another_member_does_not_prove_an_entry_that_is_kept(
    index: int | None, serve: Serve, connect: Clients
) -> None:
    chain = Chain("deleted")
    chain.oldest = 2

    def by_bob(params: Json) -> Json:
        return {"result": chain.node("bob")("log.append", params)["result"] | {"index": index}}

    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        connect(serve(except_for("log.append", by_bob, chain.node()))).log(LOG).append("a", member="alice")
    assert_unproven(raised, "claim")


@pytest.mark.parametrize("if_index", [None, 1], ids=["conflict", "unmet"])
def test_a_refusal_of_another_member_does_not_hide_that_an_entry_was_appended(
    if_index: int | None, serve: Serve, connect: Clients
) -> None:
    chain = Chain()

    def by_bob(params: Json) -> Json:
        if not if_index:
            chain.add(b"other", params["id"], "bob")
        return chain.node("bob")("log.append", params)

    honest, liar = losing("log.append", Raw(), chain.node()), except_for("log.append", by_bob, chain.node())
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        connect(serve(honest), serve(liar)).log(LOG).append("a", if_index=if_index)
    assert_unproven(raised, "claim")


def test_a_node_that_ignores_a_condition_is_caught(serve: Serve, connect: Clients) -> None:
    honest = Chain("a").node()
    client = connect(serve(lambda method, params: honest(method, params | {"ifIndex": None})))
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        client.log(LOG).append("b", if_index=1)
    assert_unproven(raised, "claim")
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        client.store.put("alice/lock", "mine", if_absent=True)  # the fake chain drops this condition
    assert_unproven(raised, "claim")


def test_the_transaction_of_an_earlier_put_does_not_prove_a_new_one(serve: Serve, connect: Clients) -> None:
    chain = Chain()
    node = serve(chain.node())
    store = connect(node).store
    earlier = store.put("alice/colour", "blue")
    replay = {"result": {"txId": earlier.id, "height": earlier.block.height}}
    chain.height += 1
    node.answer = except_for("kv.put", lambda _: replay, chain.node())
    with pytest.raises(quorate.OutcomeUnknownError) as raised:
        store.put("alice/colour", "blue")
    assert_unproven(raised, "height")


def test_an_entry_that_is_already_deleted_is_proven_by_its_transaction(serve: Serve, connect: Clients) -> None:
    chain = Chain()
    log = connect(serve(chain.node())).log(LOG)
    log.append("a", id="a")
    chain.oldest = 2
    assert log.append("a", id="a").index == 1
