"""Offline verification of receipts (receipts.md)."""

import io
import os
from collections.abc import Callable
from dataclasses import replace
from typing import BinaryIO

from quorate import _arguments
from quorate._claims import Claim, Entry, Export, KeyState, LogRange, LogSelection, Transaction, Unexecuted
from quorate._encoding import sha256
from quorate._errors import UnsupportedReceiptError, VerificationError, require
from quorate._export import FIRST_LINE, prove_export
from quorate._finality import Finality
from quorate._form import read_receipt
from quorate._genesis import Genesis
from quorate._selection import prove_entries
from quorate._state import DECISION_TABLES, prove_entry
from quorate._text import trimmed
from quorate._transactions import prove_execution, prove_unexecuted


class Verifier:
    """Verifies receipts without a node. Immutable and thread-safe.

    Each method takes the content of a receipt file. It raises `VerificationError` if the receipt is refused, and
    `UnsupportedReceiptError` if it is about a decision. A receipt may be of any age: look at the claim's `block`.
    """

    def __init__(self, genesis: Genesis | str | os.PathLike[str], trusted_block: str | None = None) -> None:
        """Takes the genesis or the path of its file, and optionally a block that is known to be final, as `HEIGHT:ID`.

        Without a trusted block, a verdict assumes that no quorum of past consensus keys was ever compromised. Raises
        `UnsupportedSchemeError` for a chain that uses Falcon, and the errors of `Genesis.load`.
        """
        self.genesis = genesis if isinstance(genesis, Genesis) else Genesis.load(genesis)
        if trusted_block is not None:
            trusted_block = trimmed(_arguments.of_type("trusted_block", trusted_block, str))
        self._finality = Finality(self.genesis, trusted_block)

    def verify(self, receipt: bytes) -> Claim:
        """Returns whatever the receipt proves. The other methods also check that this is what you asked for."""
        if not isinstance(receipt, bytes):
            raise TypeError(f"the receipt must be bytes, not {type(receipt).__name__}: decode hex with bytes.fromhex")
        if receipt.startswith(FIRST_LINE):
            raise UnsupportedReceiptError("this is an exported log, and not a receipt: use Verifier.verify_export")
        decoded = read_receipt(receipt)
        if any(entry.kind in DECISION_TABLES or entry.parts for entry in (decoded.entry, decoded.unexecuted.entry)):
            raise UnsupportedReceiptError("this package does not verify decisions: use the command quorate verify")
        header = self._finality.prove(decoded)
        claim: Claim
        match decoded.WhichOneof("claim"):
            case "entry":
                claim = prove_entry(header, decoded.entry)
            case "entries":
                claim = prove_entries(header, decoded.entries)
            case "execution":
                claim = prove_execution(header, decoded.execution, self._finality.schemes)
            case _:
                claim = prove_unexecuted(header, decoded.unexecuted)
        seal = decoded.seal
        decoded.ClearField("seal")
        require(seal == sha256(b"quorate.receipt.v1", decoded.SerializeToString()), "seal", "it is damaged")
        return replace(claim, receipt=receipt) if isinstance(claim, LogSelection) else claim

    def verify_export(
        self,
        file: BinaryIO,
        log: str,
        each: Callable[[Entry], object] | None = None,
        *,
        first: int | None = None,
        last: int | None = None,
    ) -> Export:
        """Demands a file of `quorate log export` with the whole of this log. It holds one receipt at a time in memory.

        `each` gets every entry as soon as that is proven. Only the return of this call says that none is missing.

        To accept the export of a part, name the `first` or the `last` index that you need. The file may have more.
        """
        if not hasattr(file, "read") or isinstance(file, io.TextIOBase):
            raise TypeError(f'the file must be open, as by open(path, "rb"), and not be a {type(file).__name__}')
        if each is not None and not callable(each):
            raise TypeError(f"each must be a function, not {type(each).__name__}")
        _arguments.indexes(first, last)
        return prove_export(file, _arguments.log_name(log), self.verify, each, first, last)

    def verify_key(self, receipt: bytes, key: str) -> KeyState:
        """Demands the value or the absence of this key of the store, which has the form `MEMBER/NAME`."""
        _arguments.key(key)
        claim = self._verify_as(KeyState, receipt, "a key of the store")
        require(claim.key == key, "claim", f"it is about the key {claim.key!r}, not {key!r}")
        return claim

    def verify_range(self, receipt: bytes, log: str, first: int | None = None, last: int | None = None) -> LogRange:
        """Demands a range of this log, which begins with the index `first` and contains the index `last`.

        Without `last`, a range without entries is accepted if it proves that the log ends before `first`.
        """
        _arguments.log_name(log)
        _arguments.indexes(first, last)
        claim = self._verify_as(LogRange, receipt, "a range of a log")
        require(claim.log == log, "claim", f"it is about the log {claim.log}, not {log}")
        if first is not None:
            begins = claim.entries[0].index == first if claim.entries else claim.newest < first
            require(begins, "claim", f"its entries do not begin with index {first}")
        if last is not None:
            require(claim.start.index < last <= claim.position.index, "claim", f"it lacks the entry {last}")
        return claim

    def verify_selection(
        self, receipt: bytes, log: str, entry_key: bytes | str, first: int | None = None
    ) -> LogSelection:
        """Demands entries of this log that have this key, and no index below `first`. Others may be left out.

        It also accepts entries that are not `readable`, whose key is unknown.
        """
        _arguments.log_name(log)
        _arguments.indexes(first, None)
        key = _arguments.entry_key(entry_key)
        claim = self._verify_as(LogSelection, receipt, "entries of a log")
        require(claim.log == log, "claim", f"it is about the log {claim.log}, not {log}")
        for entry in claim.entries:
            may_have_key = not entry.readable or entry.entry_key == key
            require(may_have_key, "claim", f"entry {entry.index} does not have the key")
            require(entry.index >= (first or 1), "claim", f"entry {entry.index} is before index {first}")
        return claim

    def verify_transaction(self, receipt: bytes, transaction_id: str, *, content: bool = False) -> Transaction:
        """Demands the execution of this transaction, which may have failed. `content` also demands its operations."""
        wanted = _arguments.hash_hex("a transaction's id", transaction_id)
        claim = self._verify_as(Transaction, receipt, "an executed transaction")
        require(claim.id == wanted, "claim", f"it is about the transaction {claim.id}, not {wanted}")
        require(claim.content or not content, "claim", "it lacks the transaction's content")
        return claim

    def verify_unexecuted(self, receipt: bytes, transaction_id: str, expiry_millis: int) -> Unexecuted:
        """Demands that this transaction never executed. Pass the expiry that was signed, and not a node's word."""
        _arguments.integer("expiry_millis", expiry_millis, 0)
        wanted = (_arguments.hash_hex("a transaction's id", transaction_id), expiry_millis)
        claim = self._verify_as(Unexecuted, receipt, "a transaction that never executed")
        require((claim.id, claim.expiry_millis) == wanted, "claim", "it is about another transaction or expiry")
        return claim

    def _verify_as[C: Claim](self, kind: type[C], receipt: bytes, description: str) -> C:
        claim = self.verify(receipt)
        if not isinstance(claim, kind):
            raise VerificationError("claim", f"it does not prove {description}")
        return claim
