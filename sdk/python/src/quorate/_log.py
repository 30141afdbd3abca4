"""The calls on one log."""

import time
import uuid
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from quorate import _arguments
from quorate._answers import find, malformed, optional, required
from quorate._append import Appender
from quorate._claims import Entry, LogRange
from quorate._endpoint import Endpoint
from quorate._errors import ChainChangedError
from quorate._outcomes import Appended, Outcome
from quorate._position import Position
from quorate._proto import log_v2_pb2
from quorate._prover import Prover
from quorate._reader import MAX_PAGE, Reader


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
        if_exists: bool = False,
        member: str | None = None,
        timeout: float | None = None,
    ) -> Appended:
        """Appends up to 60 KiB, with text as UTF-8, and returns when the entry is final and proven.

        A member appends an `id` of up to 64 bytes at most once, and the default is a random one. After a lost answer,
        the call is therefore repeated until its deadline, at the nodes of the same member. If the client has nodes of
        several members, `member` restricts the call to those of one, which a repetition of your own needs.

        The entry is proven to have this data and id, and to be of the member. A conflict or an unmet index is also
        proven to hold for the member. Without `member`, that is whichever one the first node to get the call names as
        its own. If the entry is already deleted, the call and its result are proven instead, but not the member. It is
        the node's word that it has sent `if_revision`, and so is every `RpcError`.

        The first append creates an own log, and says so through the logger `quorate`. With `if_exists`, it fails
        instead, with an `RpcError` whose reason is `NO_SUCH_LOG`.

        Raises:
            IndexMismatchError: the entry would provably not have had the index `if_index`.
            IdConflictError: the id was provably used with other data.
            TermsChangedError: the log's `terms` do not have the revision `if_revision`.
            OutcomeUnknownError: no answer has arrived, or it could not be proven.
        """
        call = self._call(uuid.uuid4().hex if id is None else id, data, if_revision)
        if if_index is not None:
            call.if_index = _arguments.integer("if_index", if_index, 1)
        return Appender(self._prover, self.name, member, if_exists).one(call, self._nodes.deadline(timeout))

    def append_all(
        self,
        entries: Iterable[tuple[str, bytes | str]],
        *,
        if_revision: int | None = None,
        if_exists: bool = False,
        member: str | None = None,
        timeout: float | None = None,
    ) -> list[Outcome]:
        """Appends pairs of an id and data in their order, and returns an outcome for each.

        All entries are checked before any is sent. They then travel in batches, which grow from 256 to 4,096 entries
        while the node answers quickly. Each is repeated and proven like one `append`, within its own `timeout`. A
        larger batch that fails is repeated at the first size. Other writers may come between two transactions.

        No entry gets into the log without all before it. The exception is a conflict with an append of the same member
        that the node does not know yet: it does not stop the rest of its transaction. The order is checked only for
        entries with the status `appended`. An earlier call may have appended a `repeated` one in any order, and so may
        a lying node of the member: compare the indexes, which are proven, if that matters.

        Raises:
            IncompleteAppendError: not all entries are known to be in the log. It has the outcomes, and the cause.
        """
        calls: list[log_v2_pb2.Append] = []
        ids: set[str] = set()
        for pair in _arguments.of_type("entries", entries, Iterable):
            try:
                if not isinstance(pair, tuple | list) or len(pair) != 2:
                    raise TypeError("it must be a pair of an id and data")
                calls.append(self._call(pair[0], pair[1], if_revision))
            except (TypeError, ValueError) as error:
                kind = TypeError if isinstance(error, TypeError) else ValueError
                raise kind(f"nothing was appended, because of entries[{len(calls)}]: {error}") from None
            if pair[0] in ids:
                raise ValueError(f"nothing was appended, because two entries have the id {pair[0]!r}")
            ids.add(pair[0])
        return Appender(self._prover, self.name, member, if_exists).all(calls, timeout)

    def _call(self, entry_id: str, data: bytes | str, if_revision: int | None) -> log_v2_pb2.Append:
        return log_v2_pb2.Append(
            log=self.name,
            data=_arguments.content("data", data, 61_440),
            id=_arguments.entry_id(entry_id),
            if_revision=None if if_revision is None else _arguments.integer("if_revision", if_revision, 1),
        )

    def find(self, id: str, *, member: str, timeout: float | None = None) -> LogRange | None:
        """Returns the range with just the entry that `member` has appended with this id. Its `receipt` proves that.

        None means that there is provably no such entry.

        Raises:
            TrimmedError: the entry was deleted, and its id is still known.
        """
        member, entry_id = _arguments.member(member), _arguments.entry_id(id)
        return self._nodes.run(
            self._nodes.deadline(timeout), lambda node, end: self._reader.find(node, end, member, entry_id)
        )

    def read(
        self,
        *,
        after: Position | str | None = None,
        last: int | None = None,
        limit: int = 1000,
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
        position, limit = self._start(after, last), _arguments.integer("limit", limit, 1, MAX_PAGE)
        until = time.monotonic() + _arguments.seconds("wait", wait, 0)
        page = self._reader.page(position, last, limit, self._nodes.deadline(timeout))
        if page.entries or time.monotonic() >= until:
            return page
        return self._reader.wait(page.position, limit, until, timeout)

    def follow(self, *, after: Position | str | None = None, last: int | None = None) -> Iterator[Entry]:
        """Yields every proven entry once and in order, until the client is closed. Use the iterator in one thread.

        It begins like `read`, so `last=0` follows from now. With `last`, this call itself finds the start, and
        fails like `read`. While the nodes are unavailable or behind the position, the iterator warns through the logger
        `quorate`, and keeps trying, with smaller pages in case the link is too slow. It raises all other errors of
        `read`, and `NoNodeError`: resume after the last entry's `position`.
        """
        position = self._start(after, last)
        if last is None:
            return self._reader.follow(position, 1)
        end = self.read(last=0)
        return self._reader.follow(None if last else end.position, end.newest - last + 1)

    def terms(self, *, timeout: float | None = None) -> Terms:
        """Returns the log's bounds, members and retention time, **without proof**."""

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
        _arguments.of_type("after", after, Position, str, int)
        position = after if isinstance(after, Position) else Position.parse(str(after))
        _arguments.integer("the position's index", position.index, 0, _arguments.MAX_INDEX - 1)
        chain_id = self._prover.verifier.genesis.chain_id
        if position.chain_id not in (None, chain_id):
            raise ChainChangedError(
                f"the position is of the chain {position.chain_id}, but the genesis file is that of {chain_id}: "
                f"to continue if the history is the same, resume after {Position(position.index, position.hash)}"
            )
        return position
