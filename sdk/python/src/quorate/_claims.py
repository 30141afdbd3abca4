"""What receipts prove. All values are immutable. Ids and addresses are in hex, and times in milliseconds since 1970."""

from dataclasses import dataclass, field
from typing import Any

from quorate._errors import UnreadableEntryError
from quorate._position import Position


@dataclass(frozen=True)
class Block:
    """A final block. `str(block)` is `HEIGHT:ID`, which can serve as a trusted block."""

    height: int
    id: str
    time_millis: int

    def __str__(self) -> str:
        return f"{self.height}:{self.id}"


@dataclass(frozen=True)
class KeyState:
    """A key of the store after `block`. If it is absent, `value`, `owner` and `height` are None.

    `owner` is the address of the key that signed the last write, and `height` is that write's block.
    """

    block: Block
    key: str
    value: bytes | None = None
    owner: str | None = None
    height: int | None = None


@dataclass(frozen=True)
class Entry:
    """An entry of a log. `key` is the address of the key that appended it, and `position` resumes after it.

    `entry_key` is what `Log.read_by_key` selects it by, and `headers` are pairs of a name and a value. If a producer
    has appended it, `sequence` is its number. The entry of a temporary producer has the id `PRODUCER-SEQUENCE`.

    In a private log, `data`, `entry_key` and `headers` are those of the proven plain text. Check `readable` first.
    """

    index: int
    data: bytes
    id: str | None
    member: str
    key: str
    height: int
    time_millis: int
    position: Position
    entry_key: bytes | None = None
    headers: tuple[tuple[str, bytes], ...] = ()
    producer: str | None = None
    sequence: int | None = None

    @property
    def readable(self) -> bool:
        """False if this is an entry of a private log that its receipt does not disclose.

        In a read, that is the node's word that the writer has not encrypted it properly. `data`, `entry_key` and
        `headers` then raise `UnreadableEntryError`. The other fields are proven, so a reader can report it and go on.
        """
        return True


class UnreadableEntry(Entry):
    """Raises in place of an empty text, which a caller could not tell from that of an empty entry."""

    @property
    def readable(self) -> bool:
        return False

    def __getattribute__(self, name: str) -> Any:
        if name in ("data", "entry_key", "headers"):
            raise UnreadableEntryError(f"entry {self.index} of {self.member} is not decrypted: check Entry.readable")
        return super().__getattribute__(name)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, UnreadableEntry) and self.position == other.position

    def __hash__(self) -> int:
        return hash(self.position)

    def __repr__(self) -> str:
        return f"UnreadableEntry(index={self.index}, id={self.id!r}, member={self.member!r})"


@dataclass(frozen=True)
class LogSelection:
    """Some entries of a log in their order. The log has the indexes from `oldest` to `newest` after `block`.

    `receipt` proves this, as the content of a receipt file. It proves nothing about the other entries.
    """

    block: Block
    log: str
    entries: tuple[Entry, ...]
    oldest: int
    newest: int
    receipt: bytes = field(default=b"", repr=False, compare=False, kw_only=True)


@dataclass(frozen=True)
class LogRange(LogSelection):
    """A selection whose entries are consecutive.

    `start` is the position before the first entry, and `position` resumes after the last. Without entries, both are
    the end of the log.
    """

    start: Position
    position: Position


@dataclass(frozen=True)
class Export:
    """A file has the entries from `first` to `last`. Unless only a part was demanded, they include all that the log had
    after `block`, and earlier ones had been deleted.

    If there are none, `last` is below `first`. `position` resumes after the last.
    """

    block: Block
    log: str
    first: int
    last: int
    position: Position


@dataclass(frozen=True)
class Failure:
    """Why a transaction failed: the index of the operation, its module, and a code of errors.md."""

    operation: int
    module: str
    code: str


@dataclass(frozen=True)
class Content:
    """What a sender has signed. `sender` is its whole public key, and each operation is a `quorate.chain.Operation`."""

    sender: bytes
    expiry_millis: int
    operations: tuple[bytes, ...]


@dataclass(frozen=True)
class Transaction:
    """A transaction that `block` executed. Unless it failed, each operation has a `quorate.chain.OperationResult`."""

    block: Block
    id: str
    results: tuple[bytes, ...]
    failure: Failure | None
    content: Content | None


@dataclass(frozen=True)
class Unexecuted:
    """The transaction never executed and never will, provided that `expiry_millis` is the expiry that was signed."""

    block: Block
    id: str
    expiry_millis: int


@dataclass(frozen=True)
class Row:
    """The encoded value of a table's row, or None if it is absent. receipts.md, Entries, lists the kinds."""

    kind: str
    name: str
    value: bytes | None


@dataclass(frozen=True)
class Rows:
    """Rows of the state after `block` that are neither a key of the store nor a selection of a log."""

    block: Block
    rows: tuple[Row, ...]


Claim = KeyState | LogRange | LogSelection | Transaction | Unexecuted | Rows
