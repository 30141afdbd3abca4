"""The calls on one log."""

import time
import uuid
from collections.abc import Iterator
from dataclasses import dataclass

from quorate import _arguments
from quorate._answers import find, malformed, optional, required
from quorate._append import append
from quorate._claims import Entry, LogRange
from quorate._endpoint import Endpoint
from quorate._errors import ChainChangedError
from quorate._position import Position
from quorate._proto import log_v2_pb2
from quorate._prover import Prover
from quorate._reader import PAGE, Reader


@dataclass(frozen=True)
class Appended:
    """The index and the id of an entry that this call has appended, or an earlier one with the same id and data."""

    index: int
    id: str


@dataclass(frozen=True)
class Terms:
    """What a node says about a log (log.md, Terms). Nothing proves it.

    `members` may append. `expire` says whether the chain deletes entries after the retention time. `revision` is None
    unless this is an own log with terms. `kept_until_millis` is a time until which earlier terms keep new entries too.
    """

    oldest: int
    newest: int
    members: tuple[str, ...]
    retention_millis: int | None
    expire: bool
    revision: int | None
    kept_until_millis: int | None


class Log:
    """A log, as `Client.log` gives it. Thread-safe. `Client` describes `timeout` and the errors of all calls."""

    def __init__(self, prover: Prover, name: str) -> None:
        self.name = _arguments.log_name(name)
        self._prover = prover
        self._nodes = prover.nodes
        self._reader = Reader(prover, name)

    def append(
        self,
        data: bytes | str,
        *,
        id: str | None = None,
        if_index: int | None = None,
        if_revision: int | None = None,
        member: str | None = None,
        timeout: float | None = None,
    ) -> Appended:
        """Appends up to 60 KiB, with text as UTF-8, and returns when the entry is final and proven.

        A member appends an `id` of up to 64 bytes at most once, and the default is a random one. After a lost answer,
        the call is therefore repeated until its deadline, at the nodes of the same member. If the client has nodes of
        several members, `member` restricts the call to those of one, which a repetition of your own needs.

        The entry is proven to have this data and id, and the member that the node has named as its own. If it is
        already deleted, the call and its result are proven instead, but not the member. It is the node's word that it
        has sent `if_revision`, and so is every `RpcError`.

        Raises:
            IndexMismatchError: the entry would provably not have had the index `if_index`.
            IdConflictError: the id was provably used with other data.
            TermsChangedError: the log's `terms` do not have the revision `if_revision`.
            OutcomeUnknownError: no answer has arrived, or it could not be proven.
        """
        call = log_v2_pb2.Append(
            log=self.name,
            data=_arguments.content("data", data, 61_440),
            id=uuid.uuid4().hex if id is None else _arguments.entry_id(id),
            if_index=None if if_index is None else _arguments.integer("if_index", if_index, 1),
            if_revision=None if if_revision is None else _arguments.integer("if_revision", if_revision, 1),
        )
        return Appended(append(self._prover, call, member, self._nodes.deadline(timeout)), call.id)

    def read(
        self,
        *,
        after: Position | str | None = None,
        last: int | None = None,
        limit: int = PAGE,
        wait: float = 0,
        timeout: float | None = None,
    ) -> LogRange:
        """Returns up to `limit` proven entries, or fewer if they are large, and where the log ends.

        They begin `after` a position, or with the `last` N entries, or else with the oldest. `limit` is at most 8,192.
        If there is no such entry yet, the call waits up to `wait` seconds for one, which do not count against
        `timeout`. To continue, pass the result's `position` as `after`.

        Raises:
            HistoryChangedError: the position is of another history or, as `ChainChangedError`, of another chain.
            BehindPositionError: the log ends before the position at all nodes that answer.
            TrimmedError: the entry after the position was deleted.
        """
        position, limit = self._start(after, last), _arguments.integer("limit", limit, 1, 8192)
        until = time.monotonic() + _arguments.seconds("wait", wait, 0)
        page = self._reader.page(position, last, limit, self._nodes.deadline(timeout))
        if page.entries or time.monotonic() >= until:
            return page
        return self._reader.wait(page.position, limit, until, timeout)

    def follow(self, *, after: Position | str | None = None, last: int | None = None) -> Iterator[Entry]:
        """Yields every proven entry once and in order, until the client is closed. Use the iterator in one thread.

        It begins like `read`, so `last=0` follows from now. With `last`, this call itself reads the first page, and
        fails like `read`. While the nodes are unavailable or behind the position, the iterator warns through the logger
        `quorate`, and keeps trying. It raises all other errors of `read`: resume after the last entry's `position`.
        """
        position = self._start(after, last)
        return self._reader.follow(position, None if last is None else self.read(last=last))

    def terms(self, *, timeout: float | None = None) -> Terms:
        """Returns the log's bounds, members and retention time, **without proof**. It needs a node of 0.5.0."""

        def attempt(node: Endpoint, end: float) -> Terms:
            log = find(node.call("log.get", {"log": self.name}, end), "log")
            members = tuple(required(log, "members", list))
            if not all(isinstance(member, str) for member in members):
                raise malformed("members")
            return Terms(
                required(log, "oldest", int),
                required(log, "newest", int),
                members,
                optional(log, "retentionMillis", int),
                optional(log, "expire", bool) or False,
                optional(log, "revision", int),
                optional(log, "keptUntilMillis", int),
            )

        return self._nodes.run(self._nodes.deadline(timeout), attempt)

    def _start(self, after: Position | str | None, last: int | None) -> Position | None:
        if last is not None:
            _arguments.integer("last", last, 0)
        if after is None:
            return None
        if last is not None:
            raise ValueError("give either after or last, not both")
        position = after if isinstance(after, Position) else Position.parse(str(after))
        _arguments.integer("the position's index", position.index, 0, _arguments.MAX_INDEX - 1)
        chain_id = self._prover.verifier.genesis.chain_id
        if position.chain_id not in (None, chain_id):
            raise ChainChangedError(
                f"the position is of the chain {position.chain_id}, but the genesis file is that of {chain_id}: "
                f"to continue if the history is the same, resume after {Position(position.index, position.hash)}"
            )
        return position
