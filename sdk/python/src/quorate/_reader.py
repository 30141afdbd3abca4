"""Proven reads of a log (log.md, Positions and Receipts)."""

import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial

from quorate._answers import optional
from quorate._arguments import is_private
from quorate._claims import Entry, LogRange, LogSelection, Rows
from quorate._encoding import decode
from quorate._endpoint import Endpoint
from quorate._errors import (
    BehindPositionError,
    ClosedError,
    HistoryChangedError,
    NoNodeError,
    RpcError,
    TrimmedError,
    UnavailableError,
    VerificationError,
    require,
)
from quorate._failover import logger
from quorate._position import Position
from quorate._proto import log_pb2
from quorate._prover import Prover

MAX_PAGE = 8192
MAX_SELECTION = 1000
_MAX_ID_IN_TABLE = 64
_BEYOND_THE_END = 2**62

# A node can withhold the end of a wait, so the end of the log is proven again after this long.
_POLL_SECONDS = 5.0
# A node can also end every wait at once, which must not cause a busy loop.
_PAUSE_SECONDS = 0.25


class Reader:
    def __init__(self, prover: Prover, log: str, *, discloses: bool = True) -> None:
        """Unless it `discloses`, the entries of a private log stay unreadable, and any node can prove them."""
        self._prover = prover
        self._nodes = prover.nodes
        self._log = log
        self._discloses = discloses

    def page(self, after: Position | None, last: int | None, limit: int, deadline: float) -> LogRange:
        if after is None:
            return self._nodes.run(deadline, lambda node, end: self._first_page(node, end, last, limit))
        return self._nodes.run(deadline, lambda node, end: self._next_page(node, end, after, limit))

    def wait(self, after: Position, limit: int, until: float, timeout: float | None) -> LogRange:
        """Returns the next entries, or none at the time `until`."""
        while True:
            began = time.monotonic()
            seconds = max(0, min(until - began, _POLL_SECONDS))
            self._nodes.poll("log.read", {**self._params(disclose=False), "from": after.index + 1, "limit": 1}, seconds)
            page = self.page(after, None, limit, self._nodes.deadline(timeout))
            if page.entries or time.monotonic() >= until:
                return page
            self._nodes.pause(min(until, began + _PAUSE_SECONDS) - time.monotonic())

    def follow(self, after: Position | None, first: int) -> Iterator[Entry]:
        """Yields the entries after a position or, without one, those from the index `first` on that are not deleted."""
        reported: type[Exception] | None = None
        page: LogRange | None = None
        limit = MAX_PAGE
        try:
            while True:
                if page:
                    for entry in page.entries:
                        self._nodes.pause(0)
                        yield entry
                    after = page.position
                # client-rules.md, Slow links.
                try:
                    began, deadline = time.monotonic(), self._nodes.deadline(None)
                    if page and page.position.index >= page.newest:
                        page = self.wait(page.position, limit, float("inf"), None)
                    elif after:
                        page = self.page(after, None, limit, deadline)
                    else:
                        page = self._nodes.run(deadline, partial(self._kept, first=first, limit=limit))
                    if time.monotonic() - began < self._nodes.timeout / 4:
                        limit = min(2 * limit, MAX_PAGE)
                    reported = None
                except NoNodeError:
                    raise
                except (UnavailableError, BehindPositionError) as failure:
                    if isinstance(failure, UnavailableError):
                        limit = max(1, limit // 8)
                    if type(failure) is not reported:
                        logger.warning("the follower of %s keeps trying: %s", self._log, failure)
                    page, reported = None, type(failure)
                    self._nodes.pause(_PAUSE_SECONDS)
        except ClosedError:
            return

    def prove(self, node: Endpoint, end: float, first: int, limit: int, min_height: int = 0) -> LogRange:
        """The entries from `first` on. Raises `TrimmedError` only on proof, since a reader may then skip entries."""
        with self._proving_deletion(node, end, first, min_height):
            return self._range(node, end, first, limit, min_height)

    def with_key(self, node: Endpoint, end: float, key: bytes, first: int | None, limit: int) -> LogSelection:
        def verify(receipt: bytes) -> LogSelection:
            return _at_most(limit, self._prover.verifier.verify_selection(receipt, self._log, key, first))

        params = {**self._params(self._discloses), "entryKeyHex": key, "limit": limit}
        with self._proving_deletion(node, end, first or 1, 0):
            return self._prover.prove(node, end, {**params, "fromIndex": first} if first else params, verify)

    def find(self, node: Endpoint, end: float, member: str, entry_id: str) -> LogRange | None:
        if index := self._index_in_table(node, end, member, entry_id):
            return self.prove(node, end, index, 1)
        return self._find_in_tree(node, end, member, entry_id)

    def index_of(self, node: Endpoint, end: float, member: str, entry_id: str) -> int | None:
        """The index for which a member has used an id, even if that entry is deleted."""
        if index := self._index_in_table(node, end, member, entry_id):
            return index
        try:
            found = self._find_in_tree(node, end, member, entry_id)
        except TrimmedError as trimmed:
            return trimmed.index
        return found.position.index if found else None

    def _index_in_table(self, node: Endpoint, end: float, member: str, entry_id: str) -> int | None:
        """The index for which a member has used an id before version 3, or None if it provably has not."""
        if len(entry_id.encode()) > _MAX_ID_IN_TABLE:
            return None
        value = self._row(node, end, "log/ids", f"{self._log}/{member}/{entry_id}")
        if value is None:
            return None
        position = decode(log_pb2.Position, value)
        if position is None or position.index < 1:
            raise VerificationError("claim", f"it has no index for the id {entry_id!r}")
        return position.index

    def _find_in_tree(self, node: Endpoint, end: float, member: str, entry_id: str) -> LogRange | None:
        """Only its entry proves an id in the tree. The node also refuses a misspelt log or member here."""
        params = {"log": self._log, "id": entry_id, "member": member, "minHeight": self._prover.height}
        if not (index := optional(node.call("log.find", params, end), "index", int)):
            return None
        try:
            found = self.prove(node, end, index, 1)
        except TrimmedError:
            log = decode(log_pb2.Log, self._row(node, end, "log/logs", self._log) or b"")
            if log is not None and 1 <= log.tree.first <= index:
                raise
            return None  # the table has proven that no entry before the tree has the id
        has_id = [(entry.member, entry.id) for entry in found.entries] == [(member, entry_id)]
        require(has_id, "claim", f"entry {index} of {self._log} does not have the id {entry_id!r}")
        return found

    def _row(self, node: Endpoint, end: float, table: str, key: str) -> bytes | None:
        def verify(receipt: bytes) -> Rows:
            claim = self._prover.verifier.verify(receipt)
            if not isinstance(claim, Rows) or [(row.kind, row.name) for row in claim.rows] != [(table, key)]:
                raise VerificationError("claim", f"it is not about {key!r} in {table}")
            return claim

        return self._prover.prove(node, end, {"table": table, "key": key}, verify).rows[0].value

    @contextmanager
    def _proving_deletion(self, node: Endpoint, end: float, first: int, min_height: int) -> Iterator[None]:
        try:
            yield
        except RpcError as error:
            if error.reason != "TRIMMED":
                raise
            oldest = self._bounds(node, end, min_height).oldest
            require(
                oldest > first, "claim", f"the node says that entry {first} was deleted, but proves that it is kept"
            )
            raise TrimmedError(self._log, first, oldest) from None

    def _params(self, disclose: bool) -> dict[str, object]:
        # A node of 0.7.0 refuses the parameter, and a later one may disclose unless it is told not to.
        return {"log": self._log, "disclose": disclose} if is_private(self._log) else {"log": self._log}

    def _bounds(self, node: Endpoint, end: float, min_height: int = 0) -> LogRange:
        return Reader(self._prover, self._log, discloses=False)._range(node, end, _BEYOND_THE_END, 1, min_height)

    def _range(self, node: Endpoint, end: float, first: int | None, limit: int, min_height: int = 0) -> LogRange:
        """Without `first`, the range begins with the oldest entry of its block."""

        def verify(receipt: bytes) -> LogRange:
            proven = self._prover.verifier.verify_range(receipt, self._log, first)
            require(first or proven.start.index == proven.oldest - 1, "claim", "it lacks the oldest entry")
            return _at_most(limit, proven)

        params = {**self._params(self._discloses), "limit": limit, "minHeight": min_height}
        return self._prover.prove(node, end, {**params, "fromIndex": first} if first else params, verify)

    def _first_page(self, node: Endpoint, end: float, last: int | None, limit: int) -> LogRange:
        if last is None:
            return self._kept(node, end, 1, limit)
        bounds = self._bounds(node, end)
        return self._kept(node, end, bounds.newest - last + 1, limit) if last else bounds

    def _kept(self, node: Endpoint, end: float, first: int, limit: int) -> LogRange:
        """The entries from `first` on or, if that was deleted, from the oldest.

        The node must choose the oldest entry, because any that this client names may expire before the request arrives.
        """
        if first > 1:
            with suppress(TrimmedError):
                return self.prove(node, end, first, limit)
        return self._range(node, end, None, limit)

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


def _at_most[S: LogSelection](limit: int, proven: S) -> S:
    require(len(proven.entries) <= limit, "claim", f"it has more than the {limit} entries that were asked for")
    return proven
