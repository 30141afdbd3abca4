"""Where a reader is in a log (log.md, Positions)."""

import re
from dataclasses import dataclass

from quorate import _arguments
from quorate._text import trimmed

_TEXT = re.compile(r"(?:([0-9a-fA-F]{64}):(?=.*:))?([0-9]{1,18})(?::([0-9a-fA-F]{64}))?")


@dataclass(frozen=True)
class Position:
    """The index of the last entry that a reader has processed, its running hash and the chain's id, both in hex.

    Store `str(position)` together with the entry's effects, and pass it as `after` to resume. A position without a
    chain continues on any chain with the same history, and one without a hash is not checked at all.
    """

    index: int
    hash: str | None = None
    chain_id: str | None = None

    def __post_init__(self) -> None:
        _arguments.integer("a position's index", self.index, 0, _arguments.MAX_INDEX)
        if self.chain_id is not None and self.hash is None:
            raise ValueError("a position that names a chain must also have a hash")
        for name in ("hash", "chain_id"):
            if (value := getattr(self, name)) is not None:
                object.__setattr__(self, name, _arguments.hash_hex(f"a position's {name}", value))

    @classmethod
    def parse(cls, text: str) -> Position:
        """Reads `CHAIN:INDEX:HASH`, `INDEX:HASH` or `INDEX`, and raises `ValueError` for any other text."""
        match = _TEXT.fullmatch(trimmed(_arguments.of_type("a position's text", text, str)))
        if not match:
            raise ValueError(f"{text!r} is not a position: write CHAIN:INDEX:HASH, INDEX:HASH or INDEX")
        return cls(int(match[2]), match[3], match[1])

    def __str__(self) -> str:
        return ":".join(str(part) for part in (self.chain_id, self.index, self.hash) if part is not None)


def proven_position(index: int, running_hash: bytes, chain_id: str) -> Position:
    """Skips the checks of a caller's arguments, which would take a third of the time of verifying a small entry."""
    position = object.__new__(Position)
    position.__dict__.update(index=index, hash=running_hash.hex(), chain_id=chain_id)
    return position
