"""The calls on one log."""

import time
import uuid
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from quorate import _arguments
from quorate._answers import find, malformed, optional, required
from quorate._append import Appender
from quorate._claims import Entry, LogRange, LogSelection
from quorate._endpoint import Endpoint
from quorate._entries import EntryContent, Headers, NewEntry, Pending, check_each, content_in, content_of
from quorate._errors import ChainChangedError
from quorate._numbering import Numbering, TemporaryProducers
from quorate._outcomes import Appended, Outcome
from quorate._position import Position
from quorate._process import PerProcess
from quorate._producer import Producer, open_producer
from quorate._prover import Prover
from quorate._reader import MAX_PAGE, MAX_SELECTION, Reader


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

    def __init__(self, prover: Prover, producers: PerProcess[TemporaryProducers], name: str) -> None:
        self.name = _arguments.log_name(name)
        self._prover = prover
        self._producers = producers
        self._nodes = prover.nodes
        self._reader = Reader(prover, name)

    def append(
        self,
        data: bytes | str,
        *,
        id: str | None = None,
        entry_key: bytes | str | None = None,
        headers: Headers = (),
        if_index: int | None = None,
        if_revision: int | None = None,
        if_exists: bool = False,
        member: str | None = None,
        timeout: float | None = None,
    ) -> Appended:
        """Appends up to 60 KiB, with text as UTF-8, and returns when the entry is final and proven.

        `entry_key` has 1 to 1,024 bytes, by which `read_by_key` selects the entry. `headers` is a mapping, or up to 64
        pairs in which a name may repeat. Both count towards the 60 KiB. They need version 3 of the module `log`, as
        does an id of more than 64 bytes.

        A member appends an `id` of up to 256 bytes at most once. Without one, the entry gets the id `PRODUCER-N` from a
        temporary producer, or else a random one. After a lost answer, the call is therefore repeated until its
        deadline, at the nodes of the same member. If the client has nodes of several members, `member` restricts the
        call to those of one, which a repetition of your own needs.

        The entry is proven to have this content and id, and to be of the member, and so is the other entry in a
        conflict. Without `member`, that is whichever one the first node to get the call names as its own. If the entry
        is already deleted, or the index is unmet, the call and its result are proven instead, but not the member. A
        refusal is then also checked as by `find`. It is the node's word that it has sent `if_revision`, and so is
        every `RpcError`.

        The first append creates an own log, and says so through the logger `quorate`. With `if_exists`, it fails
        instead, with an `RpcError` whose reason is `NO_SUCH_LOG`.

        No append creates a private log, and only a node that names its member among the log's readers gets the text.
        If there is none, the reason is `NO_SUCH_LOG` or `NOT_A_READER`. The call of a private entry is encrypted, so
        where that is the proof, it shows the id and the result, but not the content.

        Raises:
            IndexMismatchError: the entry would provably not have had the index `if_index`.
            IdConflictError: the id was provably used with other content.
            TermsChangedError: the log's `terms` do not have the revision `if_revision`.
            OutcomeUnknownError: no answer has arrived, or it could not be proven.
        """
        entry_id, content = None if id is None else _arguments.entry_id(id), content_of(data, entry_key, headers)
        index = 0 if if_index is None else _arguments.integer("if_index", if_index, 1)
        deadline = self._nodes.deadline(timeout)

        def send(numbering: Numbering | None) -> Appended:
            appender = Appender(self._prover, self.name, numbering, member, if_revision, if_exists)
            return appender.one(_named([(entry_id, content)], numbering)[0], deadline, index)

        return send(None) if entry_id or index else self._producers.get().lend(self.name, member, send)

    def append_all(
        self,
        entries: Iterable[bytes | str | NewEntry | tuple[str | None, bytes | str | NewEntry]],
        *,
        if_revision: int | None = None,
        if_exists: bool = False,
        member: str | None = None,
        timeout: float | None = None,
    ) -> list[Outcome]:
        """Appends entries in their order, and returns an outcome for each.

        An entry is data or a `NewEntry`, or a pair of an id and one of these. If none has an id, a temporary producer
        numbers them and keeps up to four batches under way, which is fastest. Otherwise those without get random ids.

        All entries are checked before any is sent. They then travel in batches, which grow from 256 to 4,096 entries
        while the node answers quickly. Each is repeated and proven like one `append`, within its own `timeout`. A
        larger batch that fails is repeated at the first size. Other writers may come between two transactions.

        No entry gets into the log without all before it. Before version 3 of the module, the exception is a conflict
        with an append of the same member that the node does not know yet: it does not stop the rest of its transaction.
        The order of entries with ids is checked only for the status `appended`. An earlier call may have appended a
        `repeated` one in any order, and so may a lying node of the member: compare the indexes if that matters.

        Raises:
            IncompleteAppendError: not all entries are known to be in the log. It has the outcomes, and the cause.
        """
        ids: set[str] = set()

        def check(entry: object) -> tuple[str | None, EntryContent]:
            if isinstance(entry, bytes | str | NewEntry):
                return None, content_in(entry)
            entry_id, data = _arguments.pair("unless it is bytes, str or a NewEntry, it", entry, "an id and data")
            if entry_id is not None:
                if _arguments.entry_id(entry_id) in ids:
                    raise ValueError(f"two entries have the id {entry_id!r}")
                ids.add(entry_id)
            return entry_id, content_in(data)

        def send(numbering: Numbering | None) -> list[Outcome]:
            appender = Appender(self._prover, self.name, numbering, member, if_revision, if_exists)
            return appender.all(_named(checked, numbering), timeout)

        checked = check_each(entries, check)
        return send(None) if ids or not checked else self._producers.get().lend(self.name, member, send)

    def open_producer(self, name: str, *, member: str | None = None, timeout: float | None = None) -> Producer:
        """Creates a named producer of the member, or takes it over, so that the appends of any earlier process fail.

        The name has 1 to 256 of `A-Za-z0-9._-`. The opening and its `last_sequence` are proven by their transaction,
        but not which member has signed that. `member` is as in `append`. It needs version 3 of the module `log`.
        """
        member = None if member is None else _arguments.member(member)
        return open_producer(self._prover, self.name, _arguments.producer(name), member, self._nodes.deadline(timeout))

    def find(self, id: str, *, member: str, timeout: float | None = None) -> LogRange | None:
        """Returns the range with just the entry that `member` has appended with this id. Its `receipt` proves that.

        None means that there is no such entry. That is proven for the entries from before version 3 of the module
        `log`, and is the node's word for later ones. So is the id of a later one that was deleted.

        In a private log, the receipt discloses nothing, so the entry is not `readable`. For its text, call
        `read(after=found.start, limit=1)`.

        Raises:
            TrimmedError: the entry was deleted, and its id is still known.
        """
        member, entry_id = _arguments.member(member), _arguments.entry_id(id)
        reader = Reader(self._prover, self.name, discloses=False)
        return self._nodes.run(
            self._nodes.deadline(timeout), lambda node, end: reader.find(node, end, member, entry_id)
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

        A private log needs a node of one of its readers, and may have entries that are not `readable`. The result's
        `receipt` discloses its entries to whoever gets it.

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

    def read_by_key(
        self, entry_key: bytes | str, *, first: int | None = None, limit: int = 1000, timeout: float | None = None
    ) -> LogSelection:
        """Returns up to `limit` entries with this key, or fewer if they are large, from `first` or the oldest on.

        Each entry is proven, but **nothing proves that none is left out**. `limit` is at most 1,000. To continue, pass
        the index after the last entry as `first`, until the result has no entries. In a private log, it may
        also have entries that are not `readable`, whose key is unknown.

        Raises:
            TrimmedError: the entry with the index `first` was deleted.
        """
        key, limit = _arguments.entry_key(entry_key), _arguments.integer("limit", limit, 1, MAX_SELECTION)
        _arguments.indexes(first, None)
        return self._nodes.run(
            self._nodes.deadline(timeout), lambda node, end: self._reader.with_key(node, end, key, first, limit)
        )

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


def _named(entries: list[tuple[str | None, EntryContent]], numbering: Numbering | None) -> list[Pending]:
    """Gives each entry the producer's next number or, without a producer, keeps its id or chooses a random one."""
    if numbering:
        return [numbering.number(content, at) for at, (_, content) in enumerate(entries, numbering.last + 1)]
    return [Pending(entry_id or uuid.uuid4().hex, content) for entry_id, content in entries]
