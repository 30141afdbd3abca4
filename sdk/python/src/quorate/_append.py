"""Appends, and the proofs of their outcomes (log.md, Append)."""

import time
from collections.abc import Mapping, Sequence
from functools import partial

from quorate import _arguments
from quorate._answers import find, malformed, optional, required
from quorate._batches import MAX_TRANSACTIONS, TRANSACTION_ENTRIES, batch_of
from quorate._endpoint import Endpoint
from quorate._errors import (
    IdConflictError,
    IncompleteAppendError,
    IndexMismatchError,
    OutcomeUnknownError,
    QuorateError,
    TrimmedError,
    VerificationError,
    require,
)
from quorate._failover import logger
from quorate._outcomes import Appended, Outcome, Status
from quorate._proto.log_v2_pb2 import Append, Call, Result
from quorate._prover import Prover
from quorate._reader import MAX_PAGE, Reader
from quorate._write import Write


class Appender:
    """Appends to one log, as one member from its first attempt on. Not thread-safe."""

    def __init__(self, prover: Prover, log: str, member: str | None, if_exists: bool) -> None:
        self._prover = prover
        self._log = log
        self._member = None if member is None else _arguments.member(member)
        self._if_exists = _arguments.of_type("if_exists", if_exists, bool)
        self._sent = 0  # how many of the first entries may have been sent

    def one(self, call: Append, deadline: float) -> Appended:
        params: dict[str, object] = {**self._params(call), "dataHex": call.data.hex(), "id": call.id}
        if call.if_index:
            params["ifIndex"] = call.if_index
        write, height = Write("log.append", params, call.id, self._member), self._prover.height
        answer = self._send(write, deadline)
        with write.proving():
            (result,) = self._prove([call], [answer], answer, height, deadline)
        if index := result.appended or result.repeated:
            return Appended(index, call.id, find(answer, "created") is True)
        if result.conflict:
            raise IdConflictError(call.id, result.conflict)
        if write.ambiguous and result.unmet < call.if_index:
            # The log has yet to reach that index, so the earlier attempt may still get it.
            raise write.unknown(write.ambiguous) from write.ambiguous
        raise IndexMismatchError(result.unmet)

    def all(self, calls: Sequence[Append], timeout: float | None) -> list[Outcome]:
        """A batch is sent only when the one before it is proven, which keeps the order."""
        outcomes: list[Outcome] = []
        transactions = 1
        while (first := len(outcomes)) < len(calls):
            batch = batch_of(calls, first, transactions)
            began, deadline = time.monotonic(), self._prover.nodes.deadline(timeout)
            try:
                self._append_batch(batch, outcomes, deadline)
            except QuorateError as failure:
                if isinstance(failure, OutcomeUnknownError):
                    self._sent = max(self._sent, first + len(batch))
                # A repetition would hide a wrong order, which is not checked for repeated entries.
                is_final = len(outcomes) > first or isinstance(failure.__cause__, VerificationError)
                if is_final or len(batch) == len(batch_of(calls, first, 1)):
                    outcomes += [Outcome(call.id, "unknown") for call in calls[len(outcomes) : self._sent]]
                    outcomes += [Outcome(call.id, "not appended") for call in calls[len(outcomes) :]]
                    raise IncompleteAppendError(outcomes, failure, self._member) from failure
                transactions = 1
            else:
                if len(outcomes) == first + len(batch) and time.monotonic() - began < (deadline - began) / 4:
                    transactions = min(2 * transactions, MAX_TRANSACTIONS)
        return outcomes

    def _append_batch(self, batch: Sequence[Append], outcomes: list[Outcome], deadline: float) -> None:
        """Adds the outcomes of the entries that the node answers for, which are the first and perhaps more."""
        entries = [{"id": call.id, "dataHex": call.data.hex()} for call in batch]
        params = {**self._params(batch[0]), "entries": entries}
        # A node that has just had a batch finalized is not stale.
        write = Write("log.appendBatch", params, batch[0].id, self._member, probes=not outcomes)
        height = self._prover.height
        answer = self._send(write, deadline)
        with write.proving():
            claims = required(answer, "entries", list)
            if not 1 <= len(claims) <= len(batch):
                raise malformed("entries")
            sent = batch[: len(claims)]
            results = self._prove(sent, claims, answer, height, deadline)
            new = [result.appended for result in results if result.appended]
            before = outcomes[-1].index if outcomes else 0
            require(new == sorted(new) and all(index > (before or 0) for index in new), "claim", "the order is wrong")
        # Unless a conflict has stopped it, a node may have sent more entries than it answers for.
        if write.ambiguous or not any(result.conflict for result in results):
            self._sent = max(self._sent, len(outcomes) + len(batch))
        for call, result in zip(sent, results, strict=True):
            status: Status = "appended" if result.appended else "repeated" if result.repeated else "conflict"
            outcomes.append(Outcome(call.id, status, result.appended or result.repeated or None))
        for call, result in zip(sent, results, strict=True):
            if result.conflict:
                raise IdConflictError(call.id, result.conflict)

    def _params(self, call: Append) -> dict[str, object]:
        params = {"log": self._log, "ifRevision": call.if_revision, "ifExists": self._if_exists}
        return {name: value for name, value in params.items() if value}

    def _send(self, write: Write, deadline: float) -> object:
        try:
            answer = write.send(self._prover.nodes, deadline)
        finally:
            self._member = write.member
        if find(answer, "created") is True:
            logger.warning("this append has created the log %s: pass if_exists=True to prevent that", self._log)
        return answer

    def _prove(
        self, calls: Sequence[Append], claims: Sequence[object], answer: object, after: int, deadline: float
    ) -> list[Result]:
        """Returns the proven results of the calls. `claims` has what the node says of each."""
        height = required(answer, "height", int)
        if all(find(claim, "index") for claim in claims):
            indexes = [required(claim, "index", int) for claim in claims]
            # Only a repetition can have another index than `if_index`, which the transaction must show.
            plausible = all(call.if_index in (0, index) for call, index in zip(calls, indexes, strict=True))
            if plausible and self._prove_entries(list(zip(indexes, calls, strict=True)), height, deadline):
                return [
                    Result(repeated=index) if find(claim, "outcome") == "repeated" else Result(appended=index)
                    for claim, index in zip(claims, indexes, strict=True)
                ]
        results: list[Result] = []
        for transaction, count in _transactions(answer, len(calls)):
            made = [Call(append=call) for call in calls[len(results) : len(results) + count]]
            results += self._prover.prove_calls(transaction, "log", made, Result, after, deadline)[1]
        # The transaction may be any member's, so it suffices only for the entries that are gone.
        placed = [(result.appended or result.repeated, call) for result, call in zip(results, calls, strict=True)]
        self._prove_entries([(index, call) for index, call in placed if index], height, deadline)
        for result, call in zip(results, calls, strict=True):
            if not (result.appended or result.repeated):
                self._prover.nodes.run(deadline, partial(self._prove_refusal, call.id, result.conflict or None))
        return results

    def _prove_refusal(self, entry_id: str, conflict: int | None, node: Endpoint, end: float) -> None:
        """Proves that a refusal holds for this member: it has used the id at that index, or else not at all."""
        if not self._member:
            raise VerificationError("claim", "the node that has refused the append names no member")
        index = Reader(self._prover, self._log).index_of(node, end, self._member, entry_id)
        require(index == conflict, "claim", f"the refusal does not match how {self._member!r} has used the id")

    def _prove_entries(self, placed: Sequence[tuple[int, Append]], height: int, deadline: float) -> bool:
        """Proves that each call's entry is at its index, or was deleted. Returns False if one was."""
        wanted = dict(placed)
        require(len(wanted) == len(placed), "claim", "the node names one index for two entries")
        all_kept = True
        while wanted:
            try:
                reached = self._prover.nodes.run(deadline, partial(self._prove_lowest, wanted, height))
            except TrimmedError as trimmed:
                all_kept, reached = False, trimmed.oldest - 1
            wanted = {index: call for index, call in wanted.items() if index > reached}
        return all_kept

    def _prove_lowest(self, wanted: Mapping[int, Append], height: int, node: Endpoint, end: float) -> int:
        """Returns the index up to which one receipt has proven the wanted entries."""
        first = min(wanted)
        # The entries of other writers may lie between those of several transactions, and are fetched with them.
        span = MAX_PAGE if len(wanted) > TRANSACTION_ENTRIES else TRANSACTION_ENTRIES
        limit = max(index for index in wanted if index < first + span) - first + 1
        entries = Reader(self._prover, self._log).prove(node, end, first, limit, height).entries
        require(entries, "claim", f"{self._log} has no entry {first}")
        for entry in entries:
            if call := wanted.get(entry.index):
                found = (entry.data, entry.id) == (call.data, call.id) and self._member in (None, entry.member)
                require(found, "claim", f"entry {entry.index} of {self._log} is not the one that was appended")
        return entries[-1].index


def _transactions(answer: object, entries: int) -> list[tuple[object, int]]:
    """What an answer says of each of its transactions, and how many of the entries that has."""
    earlier = optional(answer, "earlier", list) or []
    counts = [required(transaction, "count", int) for transaction in earlier]
    if 0 in counts or sum(counts) >= entries:
        raise malformed("earlier")
    return [*zip(earlier, counts, strict=True), (answer, entries - sum(counts))]
