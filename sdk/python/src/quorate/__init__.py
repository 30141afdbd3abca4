"""A client for Quorate that verifies what a node answers. Begin with `Client`, or with `Verifier` to work offline."""

from quorate._claims import (
    Block,
    Claim,
    Content,
    Entry,
    Export,
    Failure,
    KeyState,
    LogRange,
    LogSelection,
    Row,
    Rows,
    Transaction,
    Unexecuted,
)
from quorate._client import Client
from quorate._endpoint import Node
from quorate._entries import NewEntry
from quorate._errors import (
    AccessError,
    BehindPositionError,
    ChainChangedError,
    ClosedError,
    HistoryChangedError,
    IdConflictError,
    IncompleteAppendError,
    IndexMismatchError,
    NoNodeError,
    OutcomeUnknownError,
    ProtocolError,
    QuorateError,
    RpcError,
    TermsChangedError,
    TrimmedError,
    UnavailableError,
    UnreadableEntryError,
    UnsupportedReceiptError,
    UnsupportedSchemeError,
    ValueMismatchError,
    VerificationError,
)
from quorate._genesis import Genesis
from quorate._log import Log, Terms
from quorate._outcomes import Appended, Outcome
from quorate._position import Position
from quorate._producer import Producer
from quorate._store import Store
from quorate._verifier import Verifier

__all__ = [
    "AccessError",
    "Appended",
    "BehindPositionError",
    "Block",
    "ChainChangedError",
    "Claim",
    "Client",
    "ClosedError",
    "Content",
    "Entry",
    "Export",
    "Failure",
    "Genesis",
    "HistoryChangedError",
    "IdConflictError",
    "IncompleteAppendError",
    "IndexMismatchError",
    "KeyState",
    "Log",
    "LogRange",
    "LogSelection",
    "NewEntry",
    "NoNodeError",
    "Node",
    "Outcome",
    "OutcomeUnknownError",
    "Position",
    "Producer",
    "ProtocolError",
    "QuorateError",
    "Row",
    "Rows",
    "RpcError",
    "Store",
    "Terms",
    "TermsChangedError",
    "Transaction",
    "TrimmedError",
    "UnavailableError",
    "Unexecuted",
    "UnreadableEntryError",
    "UnsupportedReceiptError",
    "UnsupportedSchemeError",
    "ValueMismatchError",
    "VerificationError",
    "Verifier",
]
