"""Named producers (log.md, Producers)."""

import secrets
import threading
from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from quorate import _arguments
from quorate._append import Appender
from quorate._entries import Headers, NewEntry, Pending, check_each, content_in
from quorate._errors import ClosedError, require
from quorate._numbering import Numbering
from quorate._outcomes import Appended, Outcome
from quorate._process import PerProcess
from quorate._proto.log_v3_pb2 import Call, OpenProducer, Result
from quorate._prover import Prover
from quorate._write import Write

_MAX_SEQUENCE = 10**18 - 1


class Producer:
    """Appends numbered entries to a log, as `Log.open_producer` gives it. Thread-safe, but its calls take turns.

    Each entry needs a number above all earlier ones, with up to 18 digits. Numbers may be left out, so an offset or a
    row's id can serve. After a restart, open the producer again and go on after `last_sequence`.

    Once an append has failed, all further ones raise `ClosedError`: open the producer again. If another process has
    opened it, an append fails with an `RpcError` whose reason is `PRODUCER_FENCED`. Otherwise appends behave like those
    of `Log`. The `id` of a result is `NAME-SEQUENCE`, which is not stored, so do not repeat an entry by it.
    """

    def __init__(self, prover: Prover, log: str, numbering: Numbering) -> None:
        self.name = numbering.name
        self._prover = prover
        self._log = log
        self._numbering = numbering
        self._lock = PerProcess(threading.Lock)

    @property
    def last_sequence(self) -> int:
        """The number of the last entry that is proven to have been appended, or 0."""
        return self._numbering.last

    def append(
        self,
        sequence: int,
        data: bytes | str,
        *,
        entry_key: bytes | str | None = None,
        headers: Headers = (),
        if_revision: int | None = None,
        if_exists: bool = False,
        timeout: float | None = None,
    ) -> Appended:
        """Appends one entry with this number, and returns when it is final and proven."""
        with self._turn(if_revision, if_exists) as appender:
            entry = self._number(sequence, NewEntry(data, entry_key=entry_key, headers=headers), self.last_sequence)
            with self._sending(timeout) as deadline:
                return appender.one(entry, deadline)

    def append_all(
        self,
        entries: Iterable[tuple[int, bytes | str | NewEntry]],
        *,
        if_revision: int | None = None,
        if_exists: bool = False,
        timeout: float | None = None,
    ) -> list[Outcome]:
        """Appends pairs of a number and an entry in their order, like `Log.append_all`."""
        with self._turn(if_revision, if_exists) as appender:
            last = self.last_sequence

            def check(pair: object) -> Pending:
                nonlocal last
                entry = self._number(*_arguments.pair("it", pair, "a number and data"), last)
                last = entry.sequence
                return entry

            checked = check_each(entries, check)
            with self._sending(timeout):
                return appender.all(checked, timeout)

    def _number(self, sequence: int, entry: bytes | str | NewEntry, last: int) -> Pending:
        return self._numbering.number(
            content_in(entry), _arguments.integer("sequence", sequence, last + 1, _MAX_SEQUENCE)
        )

    @contextmanager
    def _turn(self, if_revision: int | None, if_exists: bool) -> Iterator[Appender]:
        with self._lock.get():
            if self._numbering.is_retired:
                raise ClosedError(
                    f"an append of the producer {self.name} has failed: open it again, and go on after its last number"
                )
            yield Appender(self._prover, self._log, self._numbering, self._numbering.member, if_revision, if_exists)

    @contextmanager
    def _sending(self, timeout: float | None) -> Iterator[float]:
        """Any failure or interrupt from here on leaves the producer retired, which a bad argument must not."""
        deadline = self._prover.nodes.deadline(timeout)
        self._numbering.is_retired = True
        yield deadline
        self._numbering.is_retired = False


def open_producer(prover: Prover, log: str, name: str, member: str | None, deadline: float) -> Producer:
    session, height = secrets.token_bytes(16), prover.height
    params = {"log": log, "producer": name, "session": session}
    write = Write("log.openProducer", params, repeatable=True, member=member, remedy="open the producer again")
    answer = write.send(prover.nodes, deadline)
    with write.proving():
        call = Call(open_producer=OpenProducer(log=log, producer=name, session=session))
        _, result = prover.prove_call(answer, "log", call, Result, height, deadline)
        require(result.HasField("opened"), "claim", "the transaction has not opened the producer")
    return Producer(prover, log, Numbering(name, session, write.member, result.opened))
