"""What a process knows of its producers (log.md, Producers)."""

import secrets
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from quorate._encoding import TEMPORARY_PREFIX, numbered_id
from quorate._entries import EntryContent, Pending
from quorate._errors import IncompleteAppendError, QuorateError, RpcError

_DEADLINE_SECONDS = 12 * 3600
# A temporary producer is replaced long before the chain could forget it.
_MAX_AGE_SECONDS = 3600
# After a refusal, no producer is tried for so long.
_PAUSE_SECONDS = 10
_MAX_IDLE_OF_LOG = 64
_MAX_LOGS = 1024


@dataclass
class Numbering:
    """A producer of one log. One call uses it at a time."""

    name: str
    session: bytes = b""  # empty for a temporary producer
    member: str | None = None  # None until one of its entries is in the log
    last: int = 0  # the number of the last entry that is proven to be in the log
    is_retired: bool = False  # if so, a number may be missing, and it sends no further one
    was_refused: bool = False
    created: float = field(default_factory=time.time)

    def number(self, content: EntryContent, sequence: int) -> Pending:
        return Pending(numbered_id(self.name, sequence), content, sequence)


class TemporaryProducers:
    """The idle temporary producers of a client. Each call has its own, so none waits for another. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._idle: dict[str, list[Numbering]] = {}  # by their logs, with the one that was used last at the end
        self._paused_until = float("-inf")

    def lend[T](self, log: str, member: str | None, send: Callable[[Numbering | None], T]) -> T:
        """Calls `send` with a producer, or with None if the chain takes none. One that has failed is not used again."""
        if time.monotonic() < self._paused_until:
            return send(None)
        numbering = self._take(log, member) or Numbering(
            f"{TEMPORARY_PREFIX}{int(time.time()) + _DEADLINE_SECONDS}:{secrets.token_urlsafe(12)}"
        )
        try:
            result = send(numbering)
        except QuorateError as failure:
            if not _could_not_begin(failure):
                raise
            numbering.was_refused = True
            return send(None)
        finally:
            if numbering.was_refused:
                self._paused_until = time.monotonic() + _PAUSE_SECONDS
        if not numbering.is_retired:
            self._keep(log, numbering)
        return result

    def _take(self, log: str, member: str | None) -> Numbering | None:
        with self._lock:
            idle = self._idle.get(log, [])
            idle[:] = [each for each in idle if time.time() - each.created < _MAX_AGE_SECONDS]
            suitable = [at for at, each in enumerate(idle) if member in (None, each.member)]
            return idle.pop(suitable[-1]) if suitable else None

    def _keep(self, log: str, numbering: Numbering) -> None:
        with self._lock:
            self._idle[log] = [*self._idle.pop(log, []), numbering][-_MAX_IDLE_OF_LOG:]
            if len(self._idle) > _MAX_LOGS:
                del self._idle[next(iter(self._idle))]


def _could_not_begin(failure: QuorateError) -> bool:
    """Whether nothing was appended, for a reason that refuses the producer's ids too: a quota, or a wrong clock."""
    if isinstance(failure, IncompleteAppendError) and all(each.status == "not appended" for each in failure.outcomes):
        failure = failure.cause
    return isinstance(failure, RpcError) and failure.reason in ("TOO_MANY_PRODUCERS", "PRODUCER_EXPIRED")
