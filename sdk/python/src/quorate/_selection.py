"""Claims about several rows, and about entries of a log (receipts.md, Several entries; log.md, Receipts)."""

from collections.abc import Iterable
from itertools import pairwise

from quorate._arguments import LOG_NAME
from quorate._claims import Entry, LogRange, LogSelection, Row, Rows
from quorate._encoding import TEMPORARY_PREFIX, Header, decode, numbered_id, running_hash, sha256
from quorate._errors import VerificationError, require
from quorate._merkle import is_in_list
from quorate._position import Position, proven_position
from quorate._proto import log_pb2
from quorate._proto import wire_pb2 as wire
from quorate._state import block_of, prove_row

# Values that link to each other, each as its running hash and, if it is canonical, its entry.
_Links = list[tuple[bytes, log_pb2.Entry | None]]


def prove_entries(header: Header, claim: wire.EntriesClaim) -> LogSelection | Rows:
    rows = tuple(prove_row(header, entry) for entry in claim.entries)
    last = rows[-1]
    values = [*claim.predecessors, last.value] if last.kind == "log/entries" and last.value is not None else []
    require(values or not claim.predecessors, "links", "it has predecessors, but no entry of a log")
    of_table = [_prove_links(values)] if values else []
    of_tree = [_prove_run(rows[0], run) for run in claim.runs]
    fits = len(rows) == (2 if of_table and not of_tree else 1)
    return (_as_selection(header, rows, of_tree or of_table) if fits else None) or Rows(block_of(header), rows)


def _prove_links(values: Iterable[bytes]) -> _Links:
    links = [(running_hash(value), decode(log_pb2.Entry, value)) for value in values]
    linked = all(entry is not None and entry.previous_hash == before for (before, _), (_, entry) in pairwise(links))
    require(linked, "links", "an entry was changed, left out or moved")
    return links


def _prove_run(row: Row, run: wire.Run) -> _Links:
    log = decode(log_pb2.Log, row.value) if row.kind == "log/logs" and row.value is not None else None
    if log is None or log.tree.first < 1:
        raise VerificationError("links", "it has runs, but no tree of a log")
    links, first = _prove_links(run.values), log.tree.first
    leaf, last = links[-1]
    if last is None or last.index < first:
        raise VerificationError("links", "a run ends with no entry of the log's tree")
    included = is_in_list(log.tree.root, log.newest + 1 - first, last.index - first, leaf, run.siblings)
    require(included, "links", f"entry {last.index} is not in the log's tree")
    return links


def _as_selection(header: Header, rows: tuple[Row, ...], runs: list[_Links]) -> LogSelection | None:
    log, chain_id = rows[0].name, header.chain_id.hex()
    if rows[0].kind != "log/logs" or not LOG_NAME.fullmatch(log):
        return None
    unused = log_pb2.Log(oldest=1, hash=sha256(b"quorate.log.name.v1", log.encode()))
    bounds = unused if rows[0].value is None else decode(log_pb2.Log, rows[0].value)
    if bounds is None:
        return None
    entries: list[Entry] = []
    start_index, start_hash = bounds.newest, bounds.hash
    for run in runs:
        for at, (own_hash, entry) in enumerate(run):
            if entry is None or min(entry.height, entry.time) < 0:
                return None
            step = entry.index - (entries[-1].index if entries else 0)
            if step < 1 or (at and step > 1):
                return None
            if not entries:
                start_index, start_hash = entry.index - 1, entry.previous_hash
            entries.append(_entry(entry, proven_position(entry.index, own_hash, chain_id)))
    if start_index < 0 or len(start_hash) != 32 or (rows[1:] and rows[1].name != f"{log}/{entries[-1].index:019d}"):
        return None
    selected = (block_of(header), log, tuple(entries), bounds.oldest, bounds.newest)
    if len(runs) > 1:
        return LogSelection(*selected)
    start = Position(start_index, start_hash.hex(), chain_id)
    return LogRange(*selected, start, entries[-1].position if entries else start)


def _entry(entry: log_pb2.Entry, position: Position) -> Entry:
    producer, sequence, headers = entry.producer, entry.sequence, entry.headers
    return Entry(
        position.index,
        entry.data,
        numbered_id(producer, sequence) if producer.startswith(TEMPORARY_PREFIX) else entry.id or None,
        entry.member,
        entry.key.hex(),
        entry.height,
        entry.time,
        position,
        entry.entry_key or None,
        tuple((header.name, header.value) for header in headers) if headers else (),
        producer or None,
        sequence or None,
    )
