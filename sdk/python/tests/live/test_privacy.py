"""Private logs on running nodes, with a token for only one log."""

import hashlib
import secrets
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

import pytest

import quorate
from nodes import GENESIS, URLS, forward, fresh_name, needs_version_3
from servers import Json, Serve

pytestmark = needs_version_3
needs_two_members = pytest.mark.skipif(len(URLS) < 2, reason="it needs the node of another member")
KEYED = quorate.NewEntry("secret", entry_key="k", headers={"h": "v"})


class Service(NamedTuple):
    """A private log of alice that keeps its entries for a millisecond, and a token for it."""

    log: str
    token: str


@pytest.fixture
def admin() -> Iterator[quorate.Client]:
    with quorate.Client(GENESIS, URLS[0]) as client:
        yield client


@pytest.fixture
def service(admin: quorate.Client) -> Iterator[Service]:
    name, token = f"python-{secrets.token_hex(8)}", secrets.token_hex(32)
    log, digest = f"alice/+{name}", hashlib.sha256(token.encode()).hexdigest()
    admin.call("log.share", {"log": log, "writers": [], "retentionMillis": 1})
    admin.call("system.register", {"instanceId": name, "prefixes": [f"+{name}"]})
    admin.call("token.create", {"name": name, "sha256": digest, "scopes": [f"append:{name}:{log}"]})
    yield Service(log, token)
    admin.call("token.revoke", {"name": name})


def test_a_service_appends_and_reads_with_a_token_for_its_log(service: Service) -> None:
    with quorate.Client(GENESIS, URLS[0], token=service.token) as client:
        with pytest.raises(quorate.RpcError, match="token"):
            client.log(fresh_name()).read()
        log = client.log(service.log)
        assert log.read(wait=0.1).entries == ()
        assert log.append("first", id="a").index == log.append("first", id="a", if_index=2).index == 1
        log.append_all([KEYED, b""])
        log.open_producer("importer").append(5, "last", entry_key="k")
        with pytest.raises(quorate.IdConflictError):
            log.append("other", id="a")
        with pytest.raises(quorate.IndexMismatchError):
            log.append("late", if_index=1)

        page = log.read()
        assert [entry.data for entry in page.entries] == [b"first", b"secret", b"", b"last"]
        assert (page.entries[1].entry_key, page.entries[1].headers) == (b"k", (("h", b"v"),))
        assert quorate.Verifier(GENESIS).verify(page.receipt) == page
        assert log.read_by_key("k").entries == page.entries[1::2]
        assert next(log.follow(last=1)) == page.entries[-1] and log.terms().newest == 4
        found = log.find("a", member="alice")
        assert not found.entries[0].readable and log.read(after=found.start, limit=1).entries == page.entries[:1]


def test_a_deleted_entry_is_proven_by_its_transaction(admin: quorate.Client, service: Service, serve: Serve) -> None:
    def trimming(method: str, params: Json) -> Json:
        answer = forward(method, params, service.token)
        if method.startswith("log.append"):
            admin.log(fresh_name()).append("a later block")
            admin.call("log.trim", {"log": service.log, "before": 1000})
        return answer

    with quorate.Client(GENESIS, serve(trimming).url) as client:
        log = client.log(service.log)
        assert log.append("secret", id="a").index == 1
        assert [each.index for each in log.open_producer("p").append_all([(3, KEYED), (7, "b")])] == [2, 3]
        with pytest.raises(quorate.IdConflictError):
            log.append("other", id="a")
        with pytest.raises(quorate.TrimmedError):
            log.read(after="0")


@needs_two_members
def test_another_member_gets_no_text_until_it_is_a_reader(
    admin: quorate.Client, service: Service, serve: Serve
) -> None:
    wrong = serve(partial(forward, url=URLS[1]))
    with quorate.Client(GENESIS, URLS[1]) as other:
        height = admin.log(service.log).read().block.height
        other.call("log.read", {"log": service.log, "minHeight": height})
        with quorate.Client(GENESIS, [wrong.url, quorate.Node(URLS[0], token=service.token)]) as client:
            assert client.log(service.log).append("secret").index == 1
        assert "log.get" in wrong.methods and "log.appendBatch" not in wrong.methods

        log = other.log(service.log)
        other.call("log.read", {"log": service.log, "from": 1, "waitMillis": 20_000})
        with pytest.raises(quorate.RpcError) as raised:
            log.read()
        assert raised.value.reason == "NOT_A_READER"

        member = other.call("system.identity")["member"]
        admin.call("log.share", {"log": service.log, "writers": [member], "retentionMillis": 1})
        admin.log(service.log).append("shared")
        assert next(log.follow(after="1")).data == b"shared"
        with pytest.raises(quorate.RpcError) as raised:
            log.read()
        assert (raised.value.reason, raised.value.data["readableFrom"]) == ("NOT_GRANTED", 2)
