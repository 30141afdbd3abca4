"""Sends appends, in their order (log.md, What a node sends)."""

import time
from collections import deque
from collections.abc import Sequence
from concurrent.futures import Future
from functools import partial
from typing import NamedTuple

from quorate import _arguments
from quorate._answers import find, malformed, required
from quorate._append_proof import AppendProof, Verdict
from quorate._background import in_background
from quorate._batches import MAX_TRANSACTIONS, batch_of
from quorate._entries import Pending
from quorate._errors import (
    IdConflictError,
    IncompleteAppendError,
    IndexMismatchError,
    OutcomeUnknownError,
    QuorateError,
    VerificationError,
    require,
)
from quorate._failover import logger
from quorate._numbering import Numbering
from quorate._outcomes import Appended, Outcome
from quorate._prover import Prover
from quorate._retries import refuses_producers
from quorate._write import OtherMemberError, Write

_MAX_REQUESTS = 4
_OPEN_AGAIN = "open the producer again, and go on after its last number"
_REPEAT_ALL = "repeat it with the same entries, and the ids of their outcomes"


class _Request(NamedTuple):
    batch: Sequence[Pending]
    end: int  # the position of the entry after the batch
    write: Write
    answer: Future[object]
    height: int  # that was proven before it was sent
    began: float
    deadline: float
    is_behind: bool  # whether it had to wait for an earlier request


class Appender:
    """One call that appends to one log, as one member from its first attempt on. Not thread-safe."""

    def __init__(
        self,
        prover: Prover,
        log: str,
        numbering: Numbering | None,
        member: str | None,
        if_revision: int | None,
        if_exists: bool,
    ) -> None:
        """`numbering` is the producer that has numbered the entries, if any."""
        self._prover = prover
        self._log = log
        self._numbering = numbering
        self._member = None if member is None else _arguments.member(member)
        self._if_revision = 0 if if_revision is None else _arguments.integer("if_revision", if_revision, 1)
        self._if_exists = _arguments.of_type("if_exists", if_exists, bool)
        self._sent = 0  # how many of the first entries may have been sent
        self._under_way: deque[_Request] = deque()

    def one(self, entry: Pending, deadline: float, if_index: int = 0) -> Appended:
        height = self._prover.height
        by_id = self._params(id=entry.id, ifIndex=if_index) | entry.content.as_params()
        if self._numbering:
            write = self._write("log.appendBatch", self._batch_params([entry], self._numbering.last), entry.id)
        else:
            write = self._write("log.append", by_id, entry.id)
        try:
            answer = write.send(self._prover.nodes, deadline)
        except QuorateError:
            if not self._falls_back_to_ids(write):
                raise
            write.rephrase("log.append", by_id)
            answer = write.send(self._prover.nodes, deadline)
        self._member = write.member
        with write.proving():
            claims = _claims(answer, 1) if self._numbering else [answer]
            (verdict,) = self._prove([entry], claims, answer, if_index, height, deadline)
        if verdict.kind == "conflict":
            raise IdConflictError(entry.id, verdict.at)
        if verdict.kind != "unmet":
            self._confirm(entry)
            return Appended(verdict.at, entry.id, find(answer, "created") is True)
        if write.ambiguous and verdict.at < if_index:
            # The log has yet to reach that index, so the earlier attempt may still get it.
            raise write.unknown(write.ambiguous) from write.ambiguous
        raise IndexMismatchError(verdict.at)

    def all(self, entries: Sequence[Pending], timeout: float | None) -> list[Outcome]:
        """The chain orders the batches of a producer. Any other is sent only when the one before it is proven."""
        outcomes: list[Outcome] = []
        transactions = 1  # how many all requests under way may fill together
        try:
            while len(outcomes) < len(entries):
                self._send_more(entries, len(outcomes), transactions, timeout)
                transactions = self._finish_first(entries, outcomes, transactions)
        except QuorateError as failure:
            self._abandon()
            outcomes += [Outcome(entry.id, "unknown") for entry in entries[len(outcomes) : self._sent]]
            outcomes += [Outcome(entry.id, "not appended") for entry in entries[len(outcomes) :]]
            raise IncompleteAppendError(outcomes, failure, self._member) from failure
        finally:
            self._abandon()
        return outcomes

    def _send_more(self, entries: Sequence[Pending], done: int, transactions: int, timeout: float | None) -> None:
        numbering, nodes, under_way = self._numbering, self._prover.nodes, self._under_way
        first = under_way[-1].end if under_way else done
        while first < len(entries) and len(under_way) < max(1, transactions // MAX_TRANSACTIONS):
            batch = batch_of(entries, first, min(transactions, MAX_TRANSACTIONS), numbering is not None)
            previous = entries[first - 1].sequence if first else numbering.last if numbering else 0
            # A node that has just had a batch finalized is not stale.
            write = self._write(
                "log.appendBatch", self._batch_params(batch, previous), batch[0].id, _REPEAT_ALL, not done
            )
            height, began, deadline = self._prover.height, time.monotonic(), nodes.deadline(timeout)
            answer = in_background(partial(write.send, nodes, deadline))
            first += len(batch)
            under_way.append(_Request(batch, first, write, answer, height, began, deadline, bool(under_way)))

    def _finish_first(self, entries: Sequence[Pending], outcomes: list[Outcome], transactions: int) -> int:
        """Waits for the oldest request. Returns the next value of `transactions`, or raises a final failure."""
        request, first = self._under_way[0], len(outcomes)
        try:
            self._add_outcomes(request, outcomes)
        except QuorateError as failure:
            self._under_way.popleft()
            self._abandon()
            if isinstance(failure, OutcomeUnknownError):
                self._sent = max(self._sent, request.end)
            if self._falls_back_to_ids(request.write):
                return 1
            # A repetition would hide a wrong order, which is not checked for repeated entries with ids.
            is_final = len(outcomes) > first or isinstance(failure.__cause__, VerificationError)
            is_smallest = len(request.batch) == len(batch_of(entries, first, 1, self._numbering is not None))
            if is_final or (is_smallest and not request.is_behind):
                raise
            return 1
        self._under_way.popleft()
        if len(outcomes) < request.end:
            self._abandon()
            return max(1, transactions // 2) if self._numbering else transactions
        if time.monotonic() - request.began < (request.deadline - request.began) / 4:
            return min(2 * transactions, MAX_TRANSACTIONS * (_MAX_REQUESTS if self._numbering else 1))
        return transactions

    def _add_outcomes(self, request: _Request, outcomes: list[Outcome]) -> None:
        """Adds the outcomes of the entries that the node answers for, which are the first and perhaps more."""
        write = request.write
        try:
            answer = request.answer.result()
        finally:
            self._member = write.member
        with write.proving():
            claims = _claims(answer, len(request.batch))
            sent = request.batch[: len(claims)]
            verdicts = self._prove(sent, claims, answer, 0, request.height, request.deadline)
            ordered = ("appended", "repeated") if self._numbering else ("appended",)
            new = [verdict.at for verdict in verdicts if verdict.kind in ordered]
            before = (outcomes[-1].index or 0) if outcomes else 0
            require(new == sorted(new) and all(index > before for index in new), "claim", "the order is wrong")
        conflict: IdConflictError | None = None
        for entry, verdict in zip(sent, verdicts, strict=True):
            if verdict.kind == "appended" or verdict.kind == "repeated":
                outcomes.append(Outcome(entry.id, verdict.kind, verdict.at))
                self._confirm(entry)
            else:
                outcomes.append(Outcome(entry.id, "conflict"))
                conflict = conflict or IdConflictError(entry.id, verdict.at)
        # Unless a conflict has stopped it, a node may have sent more entries than it answers for.
        if write.ambiguous or not conflict:
            self._sent = max(self._sent, request.end)
        if conflict:
            raise conflict

    def _abandon(self) -> None:
        """Gives up the requests under way, which may wait for numbers that never come, or may yet take effect."""
        for request in self._under_way:
            request.write.abandon()
            self._sent = max(self._sent, request.end)
        self._under_way.clear()

    def _falls_back_to_ids(self, write: Write) -> bool:
        """Retires a temporary producer whose numbers this write could not use. Its entries then go under their ids."""
        numbering, is_refused = self._numbering, refuses_producers(write.failure)
        if not numbering or numbering.session or not (is_refused or isinstance(write.failure, OtherMemberError)):
            return False
        numbering.is_retired, numbering.was_refused, self._numbering = True, is_refused, None
        return True

    def _confirm(self, entry: Pending) -> None:
        if self._numbering:
            self._numbering.last, self._numbering.member = entry.sequence, self._member

    def _params(self, **more: object) -> dict[str, object]:
        params = {"log": self._log, "ifRevision": self._if_revision, "ifExists": self._if_exists, **more}
        return {name: value for name, value in params.items() if value}

    def _batch_params(self, batch: Sequence[Pending], previous: int) -> dict[str, object]:
        if not self._numbering:
            return self._params(entries=[{"id": entry.id, **entry.content.as_params()} for entry in batch])
        entries, last = [entry.content.as_params() for entry in batch], previous
        for params, entry in zip(entries, batch, strict=True):
            if entry.sequence != last + 1:
                params["sequence"] = entry.sequence
            last = entry.sequence
        numbered = self._params(producer=self._numbering.name, session=self._numbering.session, entries=entries)
        return numbered | {"previous": previous}

    def _write(
        self, method: str, params: dict[str, object], entry_id: str, remedy: str | None = None, probes: bool = True
    ) -> Write:
        # The id of a named producer's entry is not stored, so a repetition by it would append the entry twice.
        is_named = self._numbering is not None and bool(self._numbering.session)
        return Write(
            method,
            params,
            repeatable=True,
            member=self._member,
            numbered_by=self._numbering.member if self._numbering else None,
            entry_id=None if is_named else entry_id,
            remedy=_OPEN_AGAIN if is_named else remedy,
            probes=probes,
        )

    def _prove(
        self, sent: Sequence[Pending], claims: list[object], answer: object, if_index: int, after: int, deadline: float
    ) -> list[Verdict]:
        if find(answer, "created") is True:
            logger.warning("this append has created the log %s: pass if_exists=True to prevent that", self._log)
        proof = AppendProof(
            self._prover, self._log, self._member, self._numbering, if_index, self._if_revision, after, deadline
        )
        return proof.prove(sent, claims, answer)


def _claims(answer: object, most: int) -> list[object]:
    claims = required(answer, "entries", list)
    if not 1 <= len(claims) <= most:
        raise malformed("entries")
    return claims
