"""Fetches receipts, and accepts only recent ones."""

import threading
import time
from collections.abc import Callable, Mapping, Sequence

from google.protobuf.message import Message

from quorate._answers import other_chain, required, required_hex
from quorate._claims import Claim, Transaction
from quorate._encoding import decode
from quorate._endpoint import Endpoint
from quorate._errors import UnsupportedReceiptError, VerificationError, require
from quorate._failover import Nodes
from quorate._finality import OtherChainError
from quorate._process import PerProcess
from quorate._proto.chain_pb2 import Operation, OperationResult
from quorate._verifier import Verifier


class Prover:
    """Thread-safe. `height` is that of the latest block that was proven, or at first of the trusted block."""

    def __init__(self, nodes: Nodes, verifier: Verifier, trusted_block: str | None, max_age: float) -> None:
        self.nodes = nodes
        self.verifier = verifier
        self.height = int(trusted_block.partition(":")[0]) if trusted_block else 0
        self._origin = {"from": self.height} if trusted_block else {}
        self._max_age = max_age
        self._lock = PerProcess(threading.Lock)

    def prove[C: Claim](
        self,
        node: Endpoint,
        end: float,
        params: Mapping[str, object],
        verify: Callable[[bytes], C],
        lowest: int | None = None,
    ) -> C:
        """Returns a claim under a block that is recent, and not below `lowest`, which is `height` by default."""
        lowest, began = self.height if lowest is None else lowest, time.time()
        # The first request demands no height of this client's: a node of another chain would only answer STALE.
        claim = self._fetch(node, end, params, verify)
        if claim.block.height < lowest:
            claim = self._fetch(node, end, {**params, "minHeight": lowest}, verify)
        block = claim.block
        require(block.height >= lowest, "height", f"it is of block {block.height}, and must be of {lowest} or later")
        age = began - block.time_millis / 1000
        require(age <= self._max_age, "age", f"by this machine's clock it is {age:.0f} s old, which exceeds max_age")
        with self._lock.get():
            self.height = max(self.height, block.height)
        return claim

    def prove_calls[M: Message](
        self, answer: object, module: str, calls: Sequence[Message], kind: type[M], after: int, deadline: float
    ) -> tuple[Transaction, list[M]]:
        """Proves that the transaction of a write's answer made these calls in a block above `after`, with results."""
        transaction_id = required_hex(answer, "txId", 32).hex()
        params = {"tx": transaction_id, "content": True, "minHeight": required(answer, "height", int)}
        wanted = [Operation(module=module, call=call.SerializeToString()).SerializeToString() for call in calls]

        def verify(receipt: bytes) -> Transaction:
            return self.verifier.verify_transaction(receipt, transaction_id, content=True)

        def attempt(node: Endpoint, end: float) -> tuple[Transaction, list[M]]:
            transaction = self.prove(node, end, params, verify, after + 1)
            operations = transaction.content.operations if transaction.content else ()
            results: list[M] = []
            # consistency.md, Shared transactions: it may also have the calls of others. A failed one has no results.
            for made, encoded in zip(operations, transaction.results, strict=False):
                outer = decode(OperationResult, encoded) if made == wanted[len(results)] else None
                if outer is not None and (result := decode(kind, outer.result)) is not None:
                    results.append(result)
                if len(results) == len(wanted):
                    return transaction, results
            raise VerificationError("claim", "the transaction has failed, or has not made this call")

        return self.nodes.run(deadline, attempt)

    def _fetch[C: Claim](
        self, node: Endpoint, end: float, params: Mapping[str, object], verify: Callable[[bytes], C]
    ) -> C:
        receipt = required_hex(node.call("chain.receipt", {**params, **self._origin}, end), "receipt")
        try:
            return verify(receipt)
        except OtherChainError as refusal:
            raise other_chain(refusal.chain_id, self.verifier.genesis.chain_id) from refusal
        except UnsupportedReceiptError:
            raise VerificationError("claim", "it is about a decision, or is no receipt") from None
