"""The proofs of what a node says about appends (log.md, Append and Batches)."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import count
from typing import Literal, NamedTuple

from quorate._answers import find, malformed, optional, required
from quorate._arguments import is_private
from quorate._batches import TRANSACTION_ENTRIES
from quorate._claims import Entry
from quorate._encoding import numbered_id
from quorate._endpoint import Endpoint
from quorate._entries import EntryContent, Pending
from quorate._errors import TrimmedError, VerificationError, require
from quorate._numbering import Numbering
from quorate._proto import log_v3_pb2 as v3
from quorate._prover import Prover
from quorate._reader import MAX_PAGE, Reader


class Verdict(NamedTuple):
    """The index is the entry's, in a conflict that of the other entry, and otherwise the log's next one."""

    kind: Literal["appended", "repeated", "conflict", "unmet"]
    at: int


class _Step(NamedTuple):
    """All that a call says about one entry. A condition that is absent is 0."""

    log: str
    id: str
    content: EntryContent
    session: bytes
    if_index: int
    if_revision: int

    def comparable(self) -> _Step:
        """The call of a private log has ciphertext, so it proves nothing about the content."""
        return self._replace(content=EntryContent(b"", None, ())) if is_private(self.log) else self


class AppendProof(NamedTuple):
    """Proves one answer. `after` is a height that was proven before the request was sent."""

    prover: Prover
    log: str
    member: str | None
    numbering: Numbering | None
    if_index: int
    if_revision: int
    after: int
    deadline: float

    def prove(self, entries: Sequence[Pending], claims: Sequence[object], answer: object) -> list[Verdict]:
        """Returns the proven verdicts of the entries. `claims` has what the node says of each."""
        height = required(answer, "height", int)
        claimed = [verdict for claim in claims if (verdict := self._claimed(claim))]
        if len(claimed) == len(entries) and not self._prove_entries(entries, claimed, height):
            return claimed
        verdicts = self._prove_transactions(entries, answer)
        # The transaction may be any member's, so it suffices only for the entries that are gone.
        unproven = self._prove_entries(entries, verdicts, height)
        for entry, verdict in zip(entries, verdicts, strict=True):
            if verdict.kind == "unmet" or (verdict.kind == "conflict" and verdict.at in unproven):
                conflict = verdict.at if verdict.kind == "conflict" else None
                self.prover.nodes.run(self.deadline, partial(self._prove_refusal, entry.id, conflict))
        return verdicts

    def _claimed(self, claim: object) -> Verdict | None:
        """What the node says, if an entry of the log can prove that."""
        if index := optional(claim, "index", int):
            # Only a repetition can have another index than `if_index`, which the transaction must show.
            if self.if_index not in (0, index):
                return None
            return Verdict("repeated" if find(claim, "outcome") == "repeated" else "appended", index)
        conflict = optional(claim, "conflictIndex", int)
        return Verdict("conflict", conflict) if conflict else None

    def _prove_transactions(self, entries: Sequence[Pending], answer: object) -> list[Verdict]:
        session = self.numbering.session if self.numbering else b""
        steps = [_Step(self.log, each.id, each.content, session, self.if_index, self.if_revision) for each in entries]
        verdicts: list[Verdict] = []
        for transaction, size in _transactions(answer, len(steps)):
            wanted = [step.comparable() for step in steps[len(verdicts) : len(verdicts) + size]]
            verdicts += self.prover.prove_calls(
                transaction, "log", (v3.Call, v3.Result), wanted, _steps, self.after, self.deadline
            )[1]
        return verdicts

    def _prove_refusal(self, entry_id: str, conflict: int | None, node: Endpoint, end: float) -> None:
        """Checks that a refusal holds for this member: it has used the id at that index, or else not at all."""
        if not self.member:
            raise VerificationError("claim", "the node that has refused the append names no member")
        index = Reader(self.prover, self.log, discloses=False).index_of(node, end, self.member, entry_id)
        require(index == conflict, "claim", f"the refusal does not match how {self.member!r} has used the id")

    def _prove_entries(self, entries: Sequence[Pending], verdicts: Sequence[Verdict], height: int) -> set[int]:
        """Proves each verdict by the entry at its index. Returns the indexes whose entries are provably deleted."""
        placed = [pair for pair in zip(entries, verdicts, strict=True) if pair[1].kind != "unmet"]
        wanted = {pair[1].at: pair for pair in placed}
        require(len(wanted) == len(placed), "claim", "the node names one index for two entries")
        deleted: set[int] = set()
        while wanted:
            try:
                reached = self.prover.nodes.run(self.deadline, partial(self._prove_lowest, wanted, height))
            except TrimmedError as trimmed:
                reached = trimmed.oldest - 1
                deleted.update(index for index in wanted if index <= reached)
            wanted = {index: pair for index, pair in wanted.items() if index > reached}
        return deleted

    def _prove_lowest(
        self, wanted: Mapping[int, tuple[Pending, Verdict]], height: int, node: Endpoint, end: float
    ) -> int:
        """Returns the index up to which one receipt has proven the wanted entries."""
        first = min(wanted)
        # The entries of other writers may lie between those of several transactions, and are fetched with them.
        span = MAX_PAGE if len(wanted) > TRANSACTION_ENTRIES else TRANSACTION_ENTRIES
        limit = max(index for index in wanted if index < first + span) - first + 1
        entries = Reader(self.prover, self.log).prove(node, end, first, limit, height).entries
        require(entries, "claim", f"{self.log} has no entry {first}")
        for entry in entries:
            if (pair := wanted.get(entry.index)) and not self._matches(entry, *pair):
                raise VerificationError("claim", f"entry {entry.index} of {self.log} is not the one that was appended")
        return entries[-1].index

    def _matches(self, found: Entry, sent: Pending, verdict: Verdict) -> bool:
        # Even a conflict needs the text, or a node could feign one by leaving out an opening.
        require(found.readable, "claim", f"entry {found.index} of {self.log} is not disclosed")
        if self.numbering and self.numbering.session:
            is_named = (found.producer, found.sequence) == (self.numbering.name, sent.sequence)
        else:
            is_named = found.id == sent.id
        has_content = (found.data, found.entry_key, found.headers) == sent.content
        return is_named and self.member in (None, found.member) and has_content == (verdict.kind != "conflict")


def _transactions(answer: object, entries: int) -> list[tuple[object, int]]:
    """What an answer says of each of its transactions, and how many of the entries that has."""
    earlier = optional(answer, "earlier", list) or []
    counts = [required(transaction, "count", int) for transaction in earlier]
    if 0 in counts or sum(counts) >= entries:
        raise malformed("earlier")
    return [*zip(earlier, counts, strict=True), (answer, entries - sum(counts))]


def _steps(call: v3.Call, result: v3.Result) -> Iterator[tuple[_Step, Verdict]]:
    """The entries of a call that have a verdict. The calls and results of version 3 extend all earlier ones."""
    if call.HasField("append"):
        one = call.append
        for verdict in _verdicts(result, 1):
            yield _Step(one.log, one.id, _content(one), b"", one.if_index, one.if_revision).comparable(), verdict
    batch, numbering = call.batch, call.batch.numbering
    sequence = numbering.previous
    for entry, verdict in zip(batch.entries, _verdicts(result, len(batch.entries)), strict=False):
        sequence += 1 + entry.gap
        entry_id = numbered_id(numbering.producer, sequence) if numbering.producer else entry.id
        step = _Step(batch.log, entry_id, _content(entry), numbering.session, batch.if_index, batch.if_revision)
        yield step.comparable(), verdict


def _content(entry: v3.Append | v3.NewEntry) -> EntryContent:
    return EntryContent(entry.data, entry.entry_key or None, tuple((each.name, each.value) for each in entry.headers))


def _verdicts(result: v3.Result, entries: int) -> Iterator[Verdict]:
    match kind := result.WhichOneof("kind"):
        case "appended" | "repeated" | "conflict" | "unmet":
            yield Verdict(kind, getattr(result, kind))
        case "placed":
            repeated, new = {each.position: each.index for each in result.placed.repeated}, count(result.placed.first)
            for at in range(min(result.placed.count, entries)):
                yield Verdict("repeated", repeated[at]) if at in repeated else Verdict("appended", next(new))
            if result.placed.conflict:
                yield Verdict("conflict", result.placed.conflict)
