"""What the client sends about a private log, and what it makes of an entry without an opening."""

import pickle
from collections.abc import Callable

import pytest
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand
from test_vectors import named

import fake_chain
import quorate
from fake_chain import FAILED, LOG, NOT_FOUND, Chain, Clients, except_for
from quorate import _screening
from quorate._answers import required_bytes
from quorate._encoding import sha256
from quorate._proto import log_pb2
from quorate._proto import wire_pb2 as wire
from quorate._proto.log_v3_pb2 import Content
from quorate._retries import NO_INSTANCE_KEY
from servers import Answer, Json, Serve, error

PRIVATE = "alice/+orders"
Call = Callable[[quorate.Client], object]
APPENDS: dict[str, Call] = {
    "append": lambda client: client.log(PRIVATE).append("secret"),
    "append with an id": lambda client: client.log(PRIVATE).append("secret", id="a"),
    "append_all": lambda client: client.log(PRIVATE).append_all(["secret"] * 300),
    "call with a short name": lambda client: client.call("log.append", {"log": "+orders", "data": "secret"}),
}
SEARCHES: dict[str, Call] = {
    "read_by_key": lambda client: client.log(PRIVATE).read_by_key("secret"),
    "call with a key": lambda client: client.call("log.read", {"log": PRIVATE, "entryKey": "secret"}),
}


class RefusingNode:
    """Says who reads the log, and answers each call about its entries with `refusal`."""

    def __init__(self, member: str | None, readers: tuple[str, ...] | None = ("alice",)) -> None:
        self.member, self.readers = member, readers
        self.refusal = error(FAILED, code="REACHED")
        self.calls: list[Json] = []

    def __call__(self, method: str, params: Json) -> Json:
        if method in ("system.identity", "chain.upgrade", "log.get"):
            return {"result": {"member": self.member, "log": {"readers": self.readers} if self.readers else {}}}
        self.calls.append(params)
        return self.refusal


def refusal_of(call: Call, client: quorate.Client) -> quorate.RpcError:
    with pytest.raises((quorate.RpcError, quorate.IncompleteAppendError)) as raised:
        call(client)
    assert "secret" not in str(raised.value)
    return getattr(raised.value, "cause", raised.value)


@pytest.mark.parametrize("name", APPENDS)
@pytest.mark.parametrize(
    ("member", "readers", "reason"),
    [("bob", ("alice",), "NOT_A_READER"), (None, ("alice",), "NOT_A_READER"), ("alice", None, "NO_SUCH_LOG")],
)
def test_a_wrong_node_gets_no_append(
    name: str, member: str | None, readers: tuple[str, ...] | None, reason: str, serve: Serve, connect: Clients
) -> None:
    node = RefusingNode(member, readers)
    assert (refusal_of(APPENDS[name], connect(serve(node))).reason, node.calls) == (reason, [])


@pytest.mark.parametrize("name", APPENDS | SEARCHES)
def test_the_text_goes_to_the_next_node_instead(name: str, serve: Serve, connect: Clients) -> None:
    wrong, right = RefusingNode("bob"), RefusingNode("alice")
    refusal_of((APPENDS | SEARCHES)[name], connect(serve(wrong), serve(right)))
    assert right.calls and not wrong.calls


@pytest.mark.parametrize("name", SEARCHES)
def test_a_former_reader_may_search_at_its_only_node(name: str, serve: Serve, connect: Clients) -> None:
    assert refusal_of(SEARCHES[name], connect(serve(RefusingNode("bob")))).reason == "REACHED"


@pytest.mark.parametrize(("seconds", "questions"), [(3600, 2), (0, 3)])
def test_a_pass_holds_for_a_while_and_for_one_log(
    seconds: int, questions: int, serve: Serve, connect: Clients, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_screening, "_PASS_SECONDS", seconds)
    server = serve(RefusingNode("alice"))
    client = connect(server)
    for log in (PRIVATE, "alice/+other", PRIVATE, "alice/public"):
        with pytest.raises(quorate.RpcError):
            client.log(log).append("a")
    assert server.methods.count("log.get") == questions


@pytest.mark.parametrize(
    ("number", "reason"),
    [(NOT_FOUND, "NOT_GRANTED"), (NO_INSTANCE_KEY, "NOT_A_READER"), (NO_INSTANCE_KEY, "NO_READER_KEY")],
)
def test_a_missing_key_ends_a_follower(number: int, reason: str, serve: Serve, connect: Clients) -> None:
    node = RefusingNode("alice")
    node.refusal = error(number, code=reason, readableFrom=7)
    refusal = refusal_of(lambda client: next(client.log(PRIVATE).follow()), connect(serve(node), serve(node)))
    assert (refusal.reason, refusal.data["readableFrom"]) == (reason, 7)
    assert [call["disclose"] for call in node.calls] == [True, True]


def test_the_bounds_are_proven_without_a_disclosure(serve: Serve, connect: Clients) -> None:
    node = RefusingNode("alice")
    refusal_of(lambda client: client.log(PRIVATE).read(last=0), connect(serve(node)))
    assert [call["disclose"] for call in node.calls] == [False]


def test_other_logs_do_not_get_the_parameter_that_an_old_node_refuses(serve: Serve, connect: Clients) -> None:
    honest, names = Chain().node(), set[str]()
    log = connect(serve(lambda method, params: names.update(params) or honest(method, params))).log(LOG)
    log.read(after=log.read().position, wait=0.3)
    log.append("a", id="a")
    assert "disclose" not in names


def test_an_unreadable_entry_has_a_position_but_no_text() -> None:
    verifier, receipt = named("private: an unreadable entry after a good one")
    good, bad = verifier.verify_selection(receipt, PRIVATE, "a").entries
    assert (good.readable, bad.readable, bad.position.index) == (True, False, good.index + 1)
    for field in ("data", "entry_key", "headers"):
        with pytest.raises(quorate.UnreadableEntryError):
            getattr(bad, field)
    assert len({good, bad, pickle.loads(pickle.dumps(bad))}) == 2 and good != bad and "Unreadable" in repr(bad)
    with pytest.raises(quorate.VerificationError, match="does not have the key"):
        verifier.verify_selection(receipt, PRIVATE, "b")


def test_the_plus_begins_an_own_name_and_counts_towards_its_length(serve: Serve, connect: Clients) -> None:
    client = connect(serve(RefusingNode("alice")))
    client.log("alice/+" + "a" * 63)
    for name in ("alice/+" + "a" * 64, "alice/+", "alice/++a", "alice/a+", "@+a", "+a"):
        with pytest.raises(ValueError, match="full name"):
            client.log(name)


@pytest.mark.parametrize("entry", [{"data": "secret\udc80"}, {"data": "", "headers": {"secret\udc80": ""}}])
def test_an_error_does_not_carry_a_text_that_cannot_be_encoded(entry: Json, serve: Serve, connect: Clients) -> None:
    with pytest.raises(ValueError, match="surrogate") as raised:
        connect(serve(RefusingNode("alice"))).log(PRIVATE).append(**entry)
    assert "secret" not in repr(raised.value) and raised.value.__context__ is None


OPENING = bytes(range(32))


def sealed(data: bytes) -> bytes:
    """The envelope of an entry of alice that has an id."""
    derived = HKDFExpand(SHA256(), 64, b"quorate.log.seal.v1").derive(OPENING)
    head, text = b"\1\0\0\0\1" + bytes(16) + derived[32:] + bytes(16), Content(data=data).SerializeToString()
    return head + AESGCM(derived[:32]).encrypt(bytes(12), text, head + f"{PRIVATE}/alice".encode())


class PrivateChain(Chain):
    """Encrypts single appends. Each range reaches the newest entry, which is the only leaf of the log's tree."""

    opening = OPENING
    deletes = False

    def node(self, member: str = "alice") -> Answer:
        def details(_: Json) -> Json:
            return {"result": {"member": member, "log": {"readers": [member]}}}

        return except_for("log.get", details, super().node(member))

    def _append(self, member: str, params: Json) -> Json:
        answer = super()._append(member, params | {"dataHex": sealed(required_bytes(params, "dataHex")).hex()})
        self.oldest = len(self.entries) + 1 if self.deletes else 1
        return answer

    def range(self, first: int, limit: int) -> bytes:
        values, newest = [entry.SerializeToString() for entry in self.entries[first - 1 :]], len(self.entries)
        tree = {"first": newest, "root": sha256(b"\0", self.hash)}
        bounds = log_pb2.Log(oldest=self.oldest, newest=newest, hash=self.hash, tree=tree)
        rows = [wire.EntryClaim(kind="log/logs", name=PRIVATE, value=bounds.SerializeToString())]
        runs = [wire.Run(values=values, openings=[self.opening] * len(values))] if values else []
        root = fake_chain._state_root(rows, 0)
        return self._certify(wire.Receipt(entries=wire.EntriesClaim(entries=rows, runs=runs)), fake_chain.ZERO, root)


@pytest.fixture
def chain(monkeypatch: pytest.MonkeyPatch) -> PrivateChain:
    monkeypatch.setattr(fake_chain, "LOG", PRIVATE)
    return PrivateChain()


@pytest.mark.parametrize("deletes", [False, True], ids=["by its text", "by its transaction"])
def test_an_append_is_proven(deletes: bool, chain: PrivateChain, serve: Serve, connect: Clients) -> None:
    chain.deletes = deletes
    log = connect(serve(chain.node())).log(PRIVATE)
    assert log.append("secret", id="a").index == 1
    with pytest.raises(quorate.IdConflictError):
        log.append("other", id="a")
    assert [entry.data for entry in log.read().entries] == ([] if deletes else [b"secret"])


def test_neither_an_append_nor_a_conflict_is_proven_without_an_opening(
    chain: PrivateChain, serve: Serve, connect: Clients
) -> None:
    chain.opening = b""
    log = connect(serve(chain.node())).log(PRIVATE)
    for data in ("secret", "other"):
        with pytest.raises(quorate.OutcomeUnknownError, match="not disclosed"):
            log.append(data, id="a")
    assert not next(log.follow()).readable


def test_only_the_receipts_of_a_read_ask_for_the_text(chain: PrivateChain, serve: Serve, connect: Clients) -> None:
    honest, asked = chain.node(), set[tuple[str, object]]()

    def recording(method: str, params: Json) -> Json:
        asked.add((method, params.get("disclose")))
        return honest(method, params)

    chain.add(sealed(b"secret"), "a")
    log = connect(serve(recording)).log(PRIVATE)
    log.find("a", member="alice")
    assert asked == {("chain.receipt", None), ("chain.receipt", False)}
    asked.clear()
    log.read(after="1", wait=0.3)
    assert {("chain.receipt", True)} <= asked <= {("chain.receipt", True), ("log.read", False)}
