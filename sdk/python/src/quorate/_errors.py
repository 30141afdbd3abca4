"""The package's errors. An invalid argument raises `ValueError` or `TypeError` instead, before anything is sent."""

from collections.abc import Mapping, Sequence
from typing import Any

from quorate._outcomes import Outcome


class QuorateError(Exception):
    """The base of all errors of this package. They can be pickled, and so pass between processes.

    `node` is the URL of the node that has failed, if the error is that of one node.
    """

    node: str | None = None

    def __str__(self) -> str:
        text = super().__str__()
        return text if self.node is None or self.node in text else f"{text} (at {self.node})"

    def __reduce__(self) -> tuple[Any, ...]:
        # The default would call the constructor with the message, which most subclasses do not take.
        return _restore, (type(self), self.args), self.__dict__


def _restore(kind: type[QuorateError], args: tuple[Any, ...]) -> QuorateError:
    return kind.__new__(kind, *args)


class VerificationError(QuorateError):
    """A receipt was refused.

    `check` is the name of a check in receipts.md, or else `claim` if the receipt proves something other than what was
    asked for, `age` if its block is too old, or `height` if the client has already proven a later block. It
    is `export` if the receipts of a file are not a whole log.
    """

    def __init__(self, check: str, reason: str) -> None:
        subject = "file" if check == "export" else "receipt"
        super().__init__(
            f'the {subject} fails the check "{check}": {reason}; '
            f"check the genesis file and any trusted block, or get the {subject} from another node"
        )
        self.check = check


class UnsupportedSchemeError(QuorateError):
    """The genesis file names a signature scheme that this package lacks, so it gives no verdict on any receipt."""


class UnsupportedReceiptError(QuorateError):
    """There is no verdict, because this is the receipt of a decision, or an exported log in place of a receipt."""


class HistoryChangedError(QuorateError):
    """The log does not continue the history of a position. Entries that were processed may be lost, so do not retry."""


class ChainChangedError(HistoryChangedError):
    """The position, or every node that answers, is of another chain than the genesis file."""


class BehindPositionError(QuorateError):
    """The log ends before the position, at the index `newest`. The nodes may lag, so a retry can succeed."""

    def __init__(self, log: str, newest: int, index: int) -> None:
        super().__init__(f"{log} ends at index {newest}, before the position {index}: the node may lag, so wait for it")
        self.newest = newest


class TrimmedError(QuorateError):
    """The entry `index` was provably deleted. `oldest` is the index at which the log now begins."""

    def __init__(self, log: str, index: int, oldest: int) -> None:
        super().__init__(f"entry {index} of {log} was deleted: read from the oldest entry, whose index is {oldest}")
        self.index = index
        self.oldest = oldest


class UnreadableEntryError(QuorateError):
    """The data, key or headers of an `Entry` were used, although it is not `readable`."""


class IdConflictError(QuorateError):
    """Nothing was appended, because the member has used the id for the entry `index`, which has other content."""

    def __init__(self, entry_id: str, index: int) -> None:
        super().__init__(f"entry {index} has the id {entry_id!r} with other data: choose another id")
        self.index = index


class IndexMismatchError(QuorateError):
    """Nothing was appended, because the entry would have had the index `next_index`, and not `if_index`."""

    def __init__(self, next_index: int) -> None:
        super().__init__(f"the log's next index is {next_index}: read the log to its end, and decide again")
        self.next_index = next_index


class UnavailableError(QuorateError):
    """No node could serve the call before its deadline. A write has had no effect, so it is safe to retry any call."""


class NoNodeError(UnavailableError):
    """No node has ever answered this client, and no URL leads to one, so the call has ended at once.

    Each refuses the connection, has an unknown host, or leads to another protocol. Retry to wait for a node's start.
    """


class OutcomeUnknownError(QuorateError):
    """A write may have taken effect, or still may. `cause` is the failure, which can be a `VerificationError`.

    After `Log.append`, pass `id` and `member` to it again, which appends the entry at most once. If `cause` has the
    reason `SEQUENCE_USED`, that cannot help: the entry may have been appended, and is deleted by now. After an append
    of a `Producer`, open that again. After another write, read the state before you repeat it.
    """

    def __init__(
        self,
        method: str,
        cause: Exception,
        entry_id: str | None = None,
        member: str | None = None,
        remedy: str | None = None,
    ) -> None:
        if isinstance(cause, RpcError) and cause.reason == "SEQUENCE_USED":
            remedy = "do not append it under another id"
        elif remedy is None:
            remedy = (
                "read the state before you repeat it" if entry_id is None else f"repeat it with the id {entry_id!r}"
            )
        super().__init__(f"{method} may have taken effect, so {remedy}: {cause}")
        self.cause = cause
        self.id = entry_id
        self.member = member


class IncompleteAppendError(QuorateError):
    """`Log.append_all` has stopped because of `cause`. `outcomes` says for each entry what has become of it.

    To resume, pass the same entries again, or those without an index, together with `member`. **Give each the id
    of its outcome**, or one that had no id may be appended twice. After an `IdConflictError`, first give that entry
    another id, or leave it out. If a `Producer` has stopped, open it again instead.
    """

    def __init__(self, outcomes: Sequence[Outcome], cause: QuorateError, member: str | None) -> None:
        done = sum(outcome.index is not None for outcome in outcomes)
        super().__init__(f"{done} of {len(outcomes)} entries are known to be in the log: {cause}")
        self.outcomes = list(outcomes)
        self.cause = cause
        self.member = member


class AccessError(QuorateError):
    """The token is unreadable or was refused, or the node's certificate is not trusted. The call had no effect."""


class ProtocolError(QuorateError):
    """The response is too long or is not what a node answers, or no node has ever answered and a web server has."""


class ClosedError(QuorateError):
    """The client was closed, or a `Producer` must be opened again because one of its appends has failed."""


class RpcError(QuorateError):
    """A node answered with an error of errors.md, which nothing proves.

    `code` is its number, `data` its details, and `reason` is `data.code`, such as `NOT_OWNER`, or else None.

    After a timeout, `left_out` says why the leaders leave the transaction out, if the node knows. It may still execute.

    A private log adds the reasons `NOT_A_READER`, `NO_READER_KEY` and `NOT_GRANTED`. With the last one,
    `data["readableFrom"]` is the next index that the node can decrypt.
    """

    def __init__(self, code: int, message: str, data: Mapping[str, Any]) -> None:
        super().__init__(message)
        self.code = code
        self.data = data
        self.reason: str | None = data["code"] if isinstance(data.get("code"), str) else None
        self.left_out: str | None = data["leftOut"] if isinstance(data.get("leftOut"), str) else None


class ValueMismatchError(RpcError):
    """The node says that the key does not meet the condition of a put or a deletion."""


class TermsChangedError(RpcError):
    """The node says that the log's terms do not have the revision `if_revision`."""


def require(condition: object, check: str, reason: str) -> None:
    """Refuses a receipt unless the condition holds."""
    if not condition:
        raise VerificationError(check, reason)
