"""Claims about several rows, and about entries of a log (receipts.md, Several entries; log.md, Receipts)."""

from collections.abc import Iterable, Sequence
from itertools import pairwise

from quorate._arguments import LOG_NAME, is_private
from quorate._claims import Entry, LogRange, LogSelection, Row, Rows, UnreadableEntry
from quorate._encoding import TEMPORARY_PREFIX, Header, decode, numbered_id, running_hash, sha256
from quorate._envelope import open_entry
from quorate._errors import VerificationError, require
from quorate._merkle import is_in_list
from quorate._position import Position, proven_position
from quorate._proto import log_pb2
from quorate._proto import wire_pb2 as wire
from quorate._proto.log_v3_pb2 import Content
from quorate._state import block_of, prove_row

# Values that link to each other, each as its running hash and, if it is canonical, its entry.
_Links = list[tuple[bytes, log_pb2.Entry | None]]
# The plain texts of the disclosed entries, by their running hashes.
_Texts = dict[bytes, Content]


def prove_entries(header: Header, claim: wire.EntriesClaim) -> LogSelection | Rows:
    rows = tuple(prove_row(header, entry) for entry in claim.entries)
    last = rows[-1]
    values = [*claim.predecessors, last.value] if last.kind == "log/entries" and last.value is not None else []
    require(values or not claim.predecessors, "links", "it has predecessors, but no entry of a log")
    of_table = [_prove_links(values)] if values else []
    of_tree = [_prove_run(rows[0], run) for run in claim.runs]
    texts: _Texts = {}
    for run, links in zip(claim.runs, of_tree, strict=True):
        texts |= _prove_openings(rows[0].name, links, run.openings)
    fits = len(rows) == (2 if of_table and not of_tree else 1)
    return (_as_selection(header, rows, of_tree or of_table, texts) if fits else None) or Rows(block_of(header), rows)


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


def _prove_openings(log: str, links: _Links, openings: Sequence[bytes]) -> _Texts:
    require(not openings or is_private(log), "opening", "it has openings, but no private log")
    texts: _Texts = {}
    for opening, (own_hash, entry) in zip(openings, links, strict=False):
        if opening:
            if entry is None or (text := open_entry(log, entry, opening)) is None:
                raise VerificationError("opening", "an opening does not open its entry")
            texts[own_hash] = text
    return texts


def _as_selection(header: Header, rows: tuple[Row, ...], runs: list[_Links], texts: _Texts) -> LogSelection | None:
    log, chain_id, is_encrypted = rows[0].name, header.chain_id.hex(), is_private(rows[0].name)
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
            text = texts.get(own_hash) if is_encrypted else entry
            entries.append(_entry(entry, text, proven_position(entry.index, own_hash, chain_id)))
    if start_index < 0 or len(start_hash) != 32 or (rows[1:] and rows[1].name != f"{log}/{entries[-1].index:019d}"):
        return None
    selected = (block_of(header), log, tuple(entries), bounds.oldest, bounds.newest)
    if len(runs) > 1:
        return LogSelection(*selected)
    start = Position(start_index, start_hash.hex(), chain_id)
    return LogRange(*selected, start, entries[-1].position if entries else start)


def _entry(entry: log_pb2.Entry, text: log_pb2.Entry | Content | None, position: Position) -> Entry:
    """`text` has the data, key and headers, unless the entry is unreadable."""
    kind, text = (UnreadableEntry, Content()) if text is None else (Entry, text)
    producer, sequence, headers = entry.producer, entry.sequence, text.headers
    return kind(
        position.index,
        text.data,
        numbered_id(producer, sequence) if producer.startswith(TEMPORARY_PREFIX) else entry.id or None,
        entry.member,
        entry.key.hex(),
        entry.height,
        entry.time,
        position,
        text.entry_key or None,
        tuple((header.name, header.value) for header in headers) if headers else (),
        producer or None,
        sequence or None,
    )
