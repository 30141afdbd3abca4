"""Claims about the state (receipts.md, Entries and Several entries; log.md, Receipts)."""

import re
from itertools import pairwise

from quorate._arguments import LOG_NAME
from quorate._claims import Block, Entry, KeyState, LogRange, Row, Rows
from quorate._encoding import Header, decode, running_hash, sha256
from quorate._errors import require
from quorate._merkle import is_in_state
from quorate._position import Position, proven_position
from quorate._proto import kv_pb2, log_pb2
from quorate._proto import wire_pb2 as wire

DECISION_TABLES = {"decision": "quorum/decisions", "electors": "quorum/electorates", "ballot": "quorum/ballots"}
_TABLES = {"key": "kv/values", **DECISION_TABLES}
_TABLE = re.compile(r"[a-z][a-z0-9_-]{0,31}/[a-z][a-z0-9_-]{0,31}")


def block_of(header: Header) -> Block:
    return Block(header.height, header.id.hex(), header.time)


def prove_row(header: Header, claim: wire.EntryClaim) -> Row:
    if (claim.kind, claim.name) == ("executed", ""):
        key = "h"
    else:
        table = _TABLES.get(claim.kind, claim.kind)
        require(_TABLE.fullmatch(table), "name", f"the kind {claim.kind!r} names no table")
        key = f"M{table}/{claim.name}"
    value = claim.value if claim.HasField("value") else None
    holds = is_in_state(header.state_root, sha256(key.encode()), value, claim)
    require(holds, "proof", f"what it states of {claim.name!r} is not in the state of block {header.height}")
    return Row(claim.kind, claim.name, value)


def prove_entry(header: Header, claim: wire.EntryClaim) -> KeyState | Rows:
    row, block = prove_row(header, claim), block_of(header)
    if row.kind in ("key", "kv/values"):
        if row.value is None:
            return KeyState(block, row.name)
        if (stored := decode(kv_pb2.Entry, row.value)) is not None:
            return KeyState(block, row.name, stored.value, stored.owner.hex(), stored.height)
    return Rows(block, (row,))


def prove_entries(header: Header, claim: wire.EntriesClaim) -> LogRange | Rows:
    rows = tuple(prove_row(header, entry) for entry in claim.entries)
    last = rows[-1]
    values = [*claim.predecessors, last.value] if last.kind == "log/entries" and last.value is not None else []
    require(values or not claim.predecessors, "links", "it has predecessors, but no entry of a log")
    links = [(running_hash(value), decode(log_pb2.Entry, value)) for value in values]
    for (previous_hash, _), (_, entry) in pairwise(links):
        linked = entry is not None and entry.previous_hash == previous_hash
        require(linked, "links", "an entry was changed, left out or moved")
    return _as_range(header, rows, links) or Rows(block_of(header), rows)


def _as_range(
    header: Header, rows: tuple[Row, ...], links: list[tuple[bytes, log_pb2.Entry | None]]
) -> LogRange | None:
    log, chain_id = rows[0].name, header.chain_id.hex()
    if rows[0].kind != "log/logs" or not LOG_NAME.fullmatch(log) or len(rows) != (2 if links else 1):
        return None
    unused = log_pb2.Log(oldest=1, hash=sha256(b"quorate.log.name.v1", log.encode()))
    bounds = unused if rows[0].value is None else decode(log_pb2.Log, rows[0].value)
    if bounds is None:
        return None
    entries: list[Entry] = []
    start_index, start_hash = bounds.newest, bounds.hash
    for own_hash, entry in links:
        if entry is None or min(entry.index - 1, entry.height, entry.time) < 0:
            return None
        if not entries:
            start_index, start_hash = entry.index - 1, entry.previous_hash
        elif entry.index != entries[-1].index + 1:
            return None
        at, key = proven_position(entry.index, own_hash, chain_id), entry.key.hex()
        entries.append(Entry(at.index, entry.data, entry.id or None, entry.member, key, entry.height, entry.time, at))
    if start_index < 0 or len(start_hash) != 32 or (entries and rows[1].name != f"{log}/{entries[-1].index:019d}"):
        return None
    start = Position(start_index, start_hash.hex(), chain_id)
    end = entries[-1].position if entries else start
    return LogRange(block_of(header), log, tuple(entries), bounds.oldest, bounds.newest, start, end)
