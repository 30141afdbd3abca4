"""Tests with running development nodes of different members."""

import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import quorate
from nodes import GENESIS, URLS, forward, fresh_name, needs_version_3
from quorate._encoding import sha256
from quorate._proto import log_pb2
from quorate._proto import wire_pb2 as wire
from servers import Answer, Json, Serve

PACKAGE = Path(__file__).resolve().parents[2]


@pytest.fixture(scope="module")
def alice() -> Iterator[quorate.Client]:
    with quorate.Client(GENESIS, URLS[0]) as client:
        yield client


@pytest.fixture(scope="module")
def abc(alice: quorate.Client) -> quorate.Log:
    """A log with three entries, which all nodes have."""
    log = alice.log(fresh_name())
    assert [log.append(data, id=data).index for data in "abc"] == [1, 2, 3]
    for url in URLS:
        with quorate.Client(GENESIS, url) as client:
            client.call("log.read", {"log": log.name, "from": 3, "waitMillis": 20_000})
    return log


def test_a_reader_pages_through_a_log_and_resumes_at_another_node(abc: quorate.Log) -> None:
    page = abc.read(limit=2)
    assert [(entry.data, entry.id, entry.member) for entry in page.entries] == [
        (b"a", "a", "alice"),
        (b"b", "b", "alice"),
    ]
    with quorate.Client(GENESIS, URLS[-1]) as other:
        assert next(other.log(abc.name).follow(after=str(page.position))) == abc.read(last=1).entries[0]


def test_a_position_of_another_log_or_beyond_the_end_is_refused(alice: quorate.Client, abc: quorate.Log) -> None:
    with pytest.raises(quorate.HistoryChangedError):
        abc.read(after=alice.log(fresh_name()).read().position)
    with pytest.raises(quorate.BehindPositionError):
        abc.read(after="4")


def test_a_follower_gets_what_is_appended_from_now(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    with ThreadPoolExecutor() as pool, quorate.Client(GENESIS, URLS[-1]) as other:
        entries = other.log(log.name).follow(last=0)
        followed = pool.submit(lambda: next(entries))
        appended = log.append(b"\xff\x00", if_index=1)
        assert (followed.result(30).id, followed.result().data) == (appended.id, b"\xff\x00")


def test_an_id_and_a_condition_append_nothing(abc: quorate.Log) -> None:
    assert abc.append("b", id="b").index == 2
    with pytest.raises(quorate.IdConflictError, match="entry 2"):
        abc.append("other", id="b")
    with pytest.raises(quorate.IndexMismatchError, match="next index is 4"):
        abc.append("d", if_index=3)
    assert abc.read().newest == 3


def test_terms_and_deleted_entries(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    alice.call("log.share", {"log": log.name, "writers": [], "retentionMillis": 1})
    assert log.terms() == quorate.Terms(1, 0, ("alice",), 1, False, 1, None)
    log.append("a", id="a", if_revision=1)
    with pytest.raises(quorate.TermsChangedError):
        log.append("b", if_revision=2)
    assert alice.call("log.trim", {"log": log.name, "before": 2})["oldest"] == 2
    with pytest.raises(quorate.TrimmedError, match="index is 2"):
        log.read(after="0")
    assert log.append("a", id="a").index == log.read().position.index == 1


def test_the_store_and_the_receipt_of_a_transaction(alice: quorate.Client) -> None:
    store, key = alice.store, fresh_name()
    written = store.put(key, b"", if_absent=True)
    assert (store.get(key).value, store.get(key).height) == (b"", written.block.height)
    with pytest.raises(quorate.ValueMismatchError):
        store.put(key, "blue", if_value="red")
    store.delete(key, if_value=b"")
    assert store.get(key).value is None

    receipt = bytes.fromhex(alice.call("chain.receipt", {"tx": written.id, "content": True})["receipt"])
    assert quorate.Verifier(GENESIS).verify_transaction(receipt, written.id, content=True) == written


def test_proofs_begin_at_a_trusted_block(abc: quorate.Log) -> None:
    block = abc.read().block
    with quorate.Client(GENESIS, URLS[0], trusted_block=str(block)) as client:
        assert client.log(abc.name).append("c", id="c").index == 3
        client.log(fresh_name()).append("a block after the trusted one")
    with (
        quorate.Client(GENESIS, URLS[0], trusted_block=f"{block.height}:{'0' * 64}") as client,
        pytest.raises(quorate.VerificationError, match='"start"'),
    ):
        client.log(abc.name).read()


def alter(entries: list[bytes]) -> list[bytes]:
    entry = log_pb2.Entry.FromString(entries[0])
    entry.data = b"forged"
    return [entry.SerializeToString(), *entries[1:]]


Change = Callable[[list[bytes]], list[bytes]]


def proxy(change: Change) -> Answer:
    def answer(method: str, params: Json) -> Json:
        receipt = wire.Receipt.FromString(bytes.fromhex(forward(method, params)["result"]["receipt"]))
        if receipt.entries.runs:
            values = receipt.entries.runs[0].values
            values[:] = [*change(values[:-1]), values[-1]]
        else:
            receipt.entries.predecessors[:] = change(list(receipt.entries.predecessors))
        receipt.ClearField("seal")
        receipt.seal = sha256(b"quorate.receipt.v1", receipt.SerializeToString())
        return {"result": {"receipt": receipt.SerializeToString().hex()}}

    return answer


def test_a_proxy_that_changes_nothing_is_accepted(abc: quorate.Log, serve: Serve) -> None:
    with quorate.Client(GENESIS, serve(proxy(list)).url) as client:
        assert client.log(abc.name).read().entries == abc.read().entries


@pytest.mark.parametrize(
    ("change", "check"),
    [(alter, "links"), (lambda e: e[:1], "links"), (lambda e: e[1:], "claim"), (lambda e: e[::-1], "links")],
    ids=["alters", "drops the second", "drops the first", "swaps"],
)
def test_a_proxy_that_changes_an_entry_is_caught(change: Change, check: str, abc: quorate.Log, serve: Serve) -> None:
    liar = serve(proxy(change))
    with quorate.Client(GENESIS, liar.url) as client, pytest.raises(quorate.VerificationError, match=f'"{check}"'):
        next(client.log(abc.name).follow())
    with quorate.Client(GENESIS, [liar.url, URLS[-1]]) as client:
        assert client.log(abc.name).read().entries == abc.read().entries
    assert len(liar.methods) == 2


@pytest.mark.parametrize("example", [0, pytest.param(1, marks=needs_version_3)])
def test_an_example_of_the_readme_prints_what_it_shows(
    example: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    code, shown = re.findall(r"(?s)```python\n(.*?)```\n\n```text\n(.*?)```", (PACKAGE / "README.md").read_text())[
        example
    ]
    shutil.copy(GENESIS, tmp_path / "genesis.json")
    monkeypatch.chdir(tmp_path)
    exec(re.sub("alice/[a-z]+", fresh_name(), code.replace("http://127.0.0.1:9944", URLS[0])), {})
    assert capsys.readouterr().out == shown


def test_the_driver_appends_and_follows(tmp_path: Path) -> None:
    token = tmp_path / "token"
    token.write_text("ignored-by-a-development-node\n")
    command = [sys.executable, str(PACKAGE / "tests/driver.py"), "--genesis", GENESIS, "--log", fresh_name()]
    command += ["--write", URLS[0], "--token-file", str(token), "--read", f"{URLS[-1]},{token}"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as driver:
        assert driver.stdin and driver.stdout
        print("first some data", file=driver.stdin, flush=True)
        assert {driver.stdout.readline(), driver.stdout.readline()} == {"appended 1 first\n", "read 1 first\n"}
    assert driver.returncode == 0


def test_many_entries_are_appended_in_order_and_found_by_id(alice: quorate.Client) -> None:
    log, entries = alice.log(fresh_name()), [(f"id-{number}", f"data {number}") for number in range(600)]
    log.append_all(entries[:100])
    outcomes = log.append_all(entries, if_exists=True)
    assert [outcome.index for outcome in outcomes] == list(range(1, 601))
    assert [outcome.status for outcome in outcomes[99:101]] == ["repeated", "appended"]
    with pytest.raises(quorate.IncompleteAppendError) as raised:
        log.append_all([("a", "x"), ("id-7", "other"), ("b", "x")])
    assert [outcome.status for outcome in raised.value.outcomes] == ["appended", "conflict", "not appended"]
    found = log.find("id-7", member="alice")
    assert found and (found.entries[0].index, found.newest) == (8, 601)
    assert log.find("b", member="alice") is None


def test_appends_without_ids_work_with_any_version(alice: quorate.Client) -> None:
    log, data = alice.log(fresh_name()), [number.to_bytes(40) for number in range(301)]
    results = [*log.append_all(data[:300]), log.append(data[300])]
    assert [(entry.id, entry.data) for entry in log.read().entries] == [
        (result.id, each) for result, each in zip(results, data, strict=True)
    ]
    assert log.append(data[7], id=results[7].id).index == 8


def test_a_conflict_in_a_later_transaction_of_a_batch_is_proven(alice: quorate.Client) -> None:
    log = alice.log(fresh_name())
    log.append("other", id="700")
    with pytest.raises(quorate.IncompleteAppendError) as raised:
        log.append_all((str(number), "") for number in range(768))
    assert isinstance(raised.value.cause, quorate.IdConflictError)
    assert [outcome.status for outcome in raised.value.outcomes[699:702]] == ["appended", "conflict", "not appended"]


def test_a_mistake_in_a_name_is_noticed(alice: quorate.Client) -> None:
    with pytest.raises(quorate.RpcError, match="did you mean alice"):
        alice.log("alise/orders").read()
    log = alice.log(fresh_name())
    with pytest.raises(quorate.RpcError, match="does not exist"):
        log.append("a", if_exists=True)
    assert [log.append("a").created, log.append("b").created] == [True, False]
