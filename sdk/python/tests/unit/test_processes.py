"""The package in the processes that services have: forked ones, pools, and those with little memory."""

import multiprocessing
import pickle
import subprocess
import sys
from pathlib import Path

import pytest

import quorate
from fake_chain import LOG, Chain, Clients, genesis_text
from servers import Raw, Serve, error

CAUSE = quorate.ValueMismatchError(-32000, "no", {"code": "VALUE_MISMATCH"})
ARGUMENTS: dict[type, tuple[object, ...]] = {
    quorate.VerificationError: ("claim", "reason"),
    quorate.BehindPositionError: (LOG, 1, 2),
    quorate.TrimmedError: (LOG, 1, 2),
    quorate.IdConflictError: ("id", 1),
    quorate.IndexMismatchError: (1,),
    quorate.OutcomeUnknownError: ("log.append", CAUSE, "id", "alice"),
    quorate.IncompleteAppendError: ([quorate.Outcome("id", "unknown")], CAUSE, "alice"),
    **dict.fromkeys((quorate.RpcError, quorate.ValueMismatchError, quorate.TermsChangedError), (1, "no", {"a": 1})),
}


@pytest.mark.parametrize("name", [name for name in quorate.__all__ if name.endswith("Error")])
def test_every_error_survives_pickling(name: str) -> None:
    kind = getattr(quorate, name)
    original = kind(*ARGUMENTS.get(kind, ("message",)))
    original.add_note("a note")
    copy = pickle.loads(pickle.dumps(original))
    assert (type(copy), str(copy), repr(vars(copy))) == (kind, str(original), repr(vars(original)))


clients: list[quorate.Client] = []


def echo(worker: int) -> bool:
    sent = [{"text": f"{worker} {number}"} for number in range(50)]
    return [clients[-1].call("log.get", params) for params in sent] == sent


def lose_a_race(_: int) -> None:
    clients[-1].store.put("alice/lock", "mine", if_absent=True)


@pytest.mark.filterwarnings("ignore:.*fork.*:DeprecationWarning")
def test_workers_that_are_forked_after_a_call_get_their_own_answers_and_errors(serve: Serve, connect: Clients) -> None:
    mismatch = error(-32000, code="VALUE_MISMATCH")
    clients.append(connect(serve(lambda method, params: mismatch if method == "kv.put" else {"result": params})))
    assert echo(0)
    with multiprocessing.get_context("fork").Pool(4) as pool:
        assert pool.map_async(echo, range(4)).get(60) == [True] * 4
        with pytest.raises(quorate.ValueMismatchError):
            pool.map_async(lose_a_race, [0]).get(60)
    assert echo(0)


def test_the_answer_to_another_request_is_not_believed(serve: Serve, connect: Clients) -> None:
    honest, foreign = Chain().node(), {**error(-32000, code="VALUE_MISMATCH"), "id": "other"}
    client = connect(serve(lambda method, params: foreign if method == "kv.put" else honest(method, params)))
    with pytest.raises(quorate.OutcomeUnknownError, match="another request"):
        client.store.put("alice/lock", "mine", if_absent=True)


def test_a_response_with_millions_of_values_is_not_parsed(serve: Serve, connect: Clients) -> None:
    body = b'{"result":[' + b"[]," * 5_000_000 + b"[]]}"
    with pytest.raises(quorate.ProtocolError, match="values"):
        connect(serve(lambda *_: Raw([b"HTTP/1.1 200 OK\r\n\r\n", body]))).log(LOG).read()


MEASURE = """
import re, sys, quorate
verifier = quorate.Verifier(sys.argv[1])
peak = lambda: int(re.search(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[1])
before = peak()
for step in (bytes.fromhex("1200"), bytes.fromhex("12040a001200"), bytes.fromhex("12180a00" + "1200" * 11)):
    try:
        verifier.verify(step * (10_000_000 // len(step)))
    except quorate.VerificationError as refusal:
        print(refusal.check, peak() - before)
"""


@pytest.mark.skipif(sys.platform != "linux", reason="it reads /proc")
def test_a_hostile_receipt_of_10_mb_takes_little_memory(tmp_path: Path) -> None:
    (genesis := tmp_path / "genesis.json").write_text(genesis_text())
    lines = subprocess.check_output([sys.executable, "-c", MEASURE, genesis], text=True).splitlines()
    assert [line.split()[0] for line in lines] == ["form"] * 3
    assert int(lines[-1].split()[1]) < 100_000  # KiB
