"""Proven reads of a log (log.md, Positions and Receipts)."""

import time
from collections.abc import Iterator

from quorate._claims import Entry, LogRange
from quorate._endpoint import Endpoint
from quorate._errors import (
    BehindPositionError,
    ClosedError,
    HistoryChangedError,
    RpcError,
    TrimmedError,
    UnavailableError,
    require,
)
from quorate._failover import logger
from quorate._position import Position
from quorate._prover import Prover

PAGE = 1000
_BEYOND_THE_END = 2**62

# A node can withhold the end of a wait, so the end of the log is proven again after this long.
_POLL_SECONDS = 5.0
# A node can also end every wait at once, which must not cause a busy loop.
_PAUSE_SECONDS = 0.25


class Reader:
    def __init__(self, prover: Prover, log: str) -> None:
        self._prover = prover
        self._nodes = prover.nodes
        self._log = log

    def page(self, after: Position | None, last: int | None, limit: int, deadline: float) -> LogRange:
        if after is None:
            return self._nodes.run(deadline, lambda node, end: self._first_page(node, end, last, limit))
        return self._nodes.run(deadline, lambda node, end: self._next_page(node, end, after, limit))

    def wait(self, after: Position, limit: int, until: float, timeout: float | None) -> LogRange:
        """Returns the next entries, or none at the time `until`."""
        while True:
            began = time.monotonic()
            seconds = max(0, min(until - began, _POLL_SECONDS))
            self._nodes.poll("log.read", {"log": self._log, "from": after.index + 1, "limit": 1}, seconds)
            page = self.page(after, None, limit, self._nodes.deadline(timeout))
            if page.entries or time.monotonic() >= until:
                return page
            self._nodes.pause(min(until, began + _PAUSE_SECONDS) - time.monotonic())

    def follow(self, after: Position | None, page: LogRange | None) -> Iterator[Entry]:
        """Yields the entries of `page`, if there is one already, and all later ones."""
        reported: type[Exception] | None = None
        try:
            while True:
                if page:
                    for entry in page.entries:
                        self._nodes.pause(0)
                        yield entry
                    after = page.position
                try:
                    if page and page.position.index >= page.newest:
                        page = self.wait(page.position, PAGE, float("inf"), None)
                    else:
                        page = self.page(after, None, PAGE, self._nodes.deadline(None))
                    reported = None
                except (UnavailableError, BehindPositionError) as failure:
                    if type(failure) is not reported:
                        logger.warning("the follower of %s keeps trying: %s", self._log, failure)
                    page, reported = None, type(failure)
                    self._nodes.pause(_PAUSE_SECONDS)
        except ClosedError:
            return

    def prove(self, node: Endpoint, end: float, first: int, limit: int, min_height: int = 0) -> LogRange:
        """The entries from `first` on. Raises `TrimmedError` only on proof, since a reader may then skip entries."""
        try:
            return self._range(node, end, first, limit, min_height)
        except RpcError as error:
            if error.reason != "TRIMMED":
                raise
        oldest = self._range(node, end, _BEYOND_THE_END, 1, min_height).oldest
        require(oldest > first, "claim", f"the node says that entry {first} was deleted, but proves that it is kept")
        raise TrimmedError(self._log, first, oldest)

    def _range(self, node: Endpoint, end: float, first: int, limit: int, min_height: int = 0) -> LogRange:
        def verify(receipt: bytes) -> LogRange:
            proven = self._prover.verifier.verify_range(receipt, self._log, first)
            require(len(proven.entries) <= limit, "claim", f"it has more than the {limit} entries that were asked for")
            return proven

        params = {"log": self._log, "fromIndex": first, "limit": limit, "minHeight": min_height}
        return self._prover.prove(node, end, params, verify)

    def _first_page(self, node: Endpoint, end: float, last: int | None, limit: int) -> LogRange:
        first = 1
        if last is not None:
            bounds = self._range(node, end, _BEYOND_THE_END, 1)
            first = max(bounds.oldest, bounds.newest - last + 1)
            if first > bounds.newest:
                return bounds
        while True:
            try:
                return self.prove(node, end, first, limit)
            except TrimmedError as trimmed:
                first = trimmed.oldest

    def _next_page(self, node: Endpoint, end: float, after: Position, limit: int) -> LogRange:
        page = self.prove(node, end, after.index + 1, limit)
        if page.start.index < after.index:
            raise BehindPositionError(self._log, page.newest, after.index)
        if after.hash not in (None, page.start.hash):
            raise HistoryChangedError(
                f"{self._log} has the running hash {page.start.hash} at index {after.index}, and not the position's "
                f"{after.hash}: the position is of another log or history, so compare what you have processed"
            )
        return page
