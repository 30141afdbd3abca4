"""Exported logs (log.md, Export)."""

from collections.abc import Callable, Iterator
from typing import BinaryIO

from quorate._claims import Claim, Entry, Export, LogRange
from quorate._errors import VerificationError, require
from quorate._form import MAX_RECEIPT_BYTES

FIRST_LINE = b"quorate log export 1\n"
_DAMAGED = "it is cut off or damaged"


def prove_export(
    file: BinaryIO,
    log: str,
    verify: Callable[[bytes], Claim],
    each: Callable[[Entry], object] | None,
    first: int | None,
    last: int | None,
) -> Export:
    require(_read(file, len(FIRST_LINE)) == FIRST_LINE, "export", "it is not an exported log")
    ranges = (_as_range(verify(receipt)) for receipt in _receipts(file))
    page = next(ranges, None)
    if page is None:
        raise VerificationError("export", _DAMAGED)
    require(page.log == log, "claim", f"it is about the log {page.log}, not {log}")
    block, newest = page.block, page.newest
    begin = page.entries[0].index if first and page.entries else page.oldest
    require(first is None or begin <= first, "export", f"it begins after entry {first} of {log}")
    wanted, position = begin, page.start
    while page is not None:
        continues = page.entries[0].index == wanted if page.entries else wanted > min(newest, last or newest)
        require(page.log == log and continues, "export", f"entry {wanted} of {log} is missing")
        require(page.start.hash == position.hash, "export", f"the entries before {wanted} are of another history")
        for entry in page.entries:
            wanted, position = entry.index + 1, entry.position
            if each:
                each(entry)
        page = next(ranges, None)
    require(wanted > (last or newest), "export", f"it ends before entry {wanted} of {log}")
    return Export(block, log, begin, wanted - 1, position)


def _as_range(claim: Claim) -> LogRange:
    if not isinstance(claim, LogRange):
        raise VerificationError("export", "one of its receipts is not a range of a log")
    return claim


def _receipts(file: BinaryIO) -> Iterator[bytes]:
    while prefix := _read(file, 4):
        length = int.from_bytes(prefix)
        require(len(prefix) == 4 and length <= MAX_RECEIPT_BYTES, "export", _DAMAGED)
        receipt = _read(file, length)
        require(len(receipt) == length, "export", _DAMAGED)
        yield receipt


def _read(file: BinaryIO, length: int) -> bytes:
    """Returns fewer bytes only at the end of the file, whereas one read of a pipe or socket may at any time."""
    content = bytearray()
    while len(content) < length and (chunk := file.read(length - len(content))):
        if not isinstance(chunk, bytes):
            raise TypeError('the file must give bytes: open it with the mode "rb"')
        content += chunk
    return bytes(content)
