"""A chain of one validator in memory, whose nodes give real receipts. Its module `log` has version 2."""

import json
import time
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from google.protobuf.message import Message
from nacl.signing import SigningKey

from quorate import Client, Genesis, Node
from quorate._answers import required_bytes
from quorate._encoding import Header, running_hash, sha256, transaction_id, validators_hash, vote_message
from quorate._proto import chain_pb2, kv_pb2, log_pb2, log_v3_pb2, transaction_pb2
from quorate._proto import wire_pb2 as wire
from servers import Answer, Json, Raw, Server, error

LOG = "@orders"
ZERO = bytes(32)
KEY = SigningKey(ZERO)
PUBLIC_KEY = bytes(KEY.verify_key)
STALE, NOT_FINAL_IN_TIME, REFUSED, FAILED, NOT_FOUND, OVERLOADED = -32012, -32002, -32001, -32000, -32003, -32005


def genesis_text(name: str = "fake", **more: object) -> str:
    validator = {"name": "alice", "consensusKey": PUBLIC_KEY.hex(), "account": ZERO.hex(), "stake": 1}
    identity = {"format": "quorate-genesis-1", "name": name, "development": True, "time": "2025-01-01T00:00:00Z"}
    timing = {"delta": "1s", "blockInterval": "1s", "epochDuration": "1h"}
    limits = {"maxBlockBytes": 1 << 20, "maxBlockTransactions": 1}
    return json.dumps({**identity, **timing, **limits, "scheme": "ed25519", "validators": [validator], **more})


class Chain:
    """Has the log `LOG`, which begins with the given entries of alice."""

    def __init__(self, *entries: str, name: str = "fake") -> None:
        self.genesis = Genesis.parse(genesis_text(name))
        self.height = 1
        self.age_seconds = 0
        self.oldest = 1
        self.batch_limit = 4096
        self.transaction_limit = 256
        self.entries: list[log_pb2.Entry] = []
        self._by_id: dict[tuple[str, str], log_pb2.Entry] = {}
        self.transactions: dict[str, bytes] = {}
        self.hash = sha256(b"quorate.log.name.v1", LOG.encode())
        for data in entries:
            self.add(data.encode())

    def add(self, data: bytes, entry_id: str = "", member: str = "alice", **more: Any) -> int:
        entry = log_pb2.Entry(
            index=len(self.entries) + 1, previous_hash=self.hash, member=member, id=entry_id, data=data, **more
        )
        self.entries.append(entry)
        self._by_id[member, entry_id] = entry
        self.hash = running_hash(entry.SerializeToString())
        self.height += 1
        return entry.index

    def node(self, member: str = "alice") -> Callable[[str, Json], Json]:
        def answer(method: str, params: Json) -> Json:
            response = respond(method, params)
            if "result" in response and method in ("chain.receipt", "chain.upgrade"):
                response["result"]["asOf"] = {"height": self.height, "stale": False, "chainId": self.genesis.chain_id}
            return response

        def respond(method: str, params: Json) -> Json:
            if params.get("minHeight", 0) > self.height:
                return error(STALE)
            match method:
                case "log.append":
                    return {"result": self._append(member, params)}
                case "log.appendBatch" if "producer" in params:
                    return self.numbered(member, params)
                case "log.appendBatch":
                    return {"result": self._append_batch(member, params)}
                case "kv.put":
                    put = kv_pb2.Put(key=params["key"], value=required_bytes(params, "valueHex"))
                    return {"result": self._execute("kv", [(kv_pb2.Call(put=put), kv_pb2.Result(created=put.key))])}
                case "chain.receipt" if "tx" in params:
                    return {"result": {"receipt": self.transactions[params["tx"]].hex()}}
                case "chain.receipt" if "table" in params:
                    return {"result": {"receipt": self._id_row(params["key"]).hex()}}
                case "chain.receipt" if params.get("fromIndex", self.oldest) < self.oldest:
                    return error(NOT_FOUND, code="TRIMMED", oldest=self.oldest)
                case "chain.receipt":
                    first = params.get("fromIndex", self.oldest)
                    return {"result": {"receipt": self.range(first, params["limit"]).hex()}}
                case "system.identity":
                    return {"result": {"member": member}}
            return {"result": {}}

        return answer

    def numbered(self, member: str, params: Json) -> Json:
        return error(NOT_FOUND, code="OLD_LOG_MODULE")

    def _append(self, member: str, params: Json) -> Json:
        answer, call, result = self._apply(member, params)
        return answer | self._execute("log", [(call, result)])

    def _append_batch(self, member: str, params: Json) -> Json:
        applied: list[tuple[Json, Message, Message]] = []
        for entry in params["entries"][: self.batch_limit]:
            applied.append(self._apply(member, entry))
            if "index" not in applied[-1][0]:
                break
        parts = [applied[at : at + self.transaction_limit] for at in range(0, len(applied), self.transaction_limit)]
        *earlier, last = (self._execute("log", [each[1:] for each in p]) | {"count": len(p)} for p in parts or [[]])
        return {"entries": [each[0] for each in applied], "earlier": earlier, **last}

    def _apply(self, member: str, params: Json) -> tuple[Json, Message, Message]:
        data, index = required_bytes(params, "dataHex"), len(self.entries) + 1
        call = log_v3_pb2.Append(log=LOG, data=data, id=params["id"], if_index=params.get("ifIndex"))
        if earlier := self._by_id.get((member, call.id)):
            outcome, index = "repeated" if earlier.data == data else "conflict", earlier.index
        elif call.if_index not in (0, index):
            outcome = "unmet"
        else:
            outcome, index = "appended", self.add(data, call.id, member)
        field = {"conflict": "conflictIndex", "unmet": "nextIndex"}.get(outcome, "index")
        result = log_v3_pb2.Result(**dict[str, Any]({outcome: index}))
        return {"outcome": outcome, field: index}, log_v3_pb2.Call(append=call), result

    def _execute(self, module: str, calls: list[tuple[Message, Message]]) -> Json:
        self.height += 1
        operations = [chain_pb2.Operation(module=module, call=call.SerializeToString()) for call, _ in calls]
        results = [chain_pb2.OperationResult(module=module, result=result.SerializeToString()) for _, result in calls]
        body = transaction_pb2.TransactionBody(
            chain_id=bytes.fromhex(self.genesis.chain_id),
            sender=PUBLIC_KEY,
            salt=self.height.to_bytes(16),
            operations=[operation.SerializeToString() for operation in operations],
        ).SerializeToString()
        signed = transaction_pb2.Transaction(body=body, signature=KEY.sign(b"quorate.transaction.v1" + body).signature)
        leaf = transaction_pb2.TransactionResult(
            transaction_id=transaction_id(body),
            results=[result.SerializeToString() for result in results],
        ).SerializeToString()
        receipt = wire.Receipt(execution=wire.ExecutionClaim(result=leaf, content=signed.SerializeToString()))
        self.transactions[transaction_id(body).hex()] = self._certify(receipt, sha256(b"\0", leaf), ZERO)
        return {"txId": transaction_id(body).hex(), "height": self.height}

    def _id_row(self, key: str) -> bytes:
        row = wire.EntryClaim(kind="log/ids", name=key)
        for entry in self.entries:
            if key == f"{LOG}/{entry.member}/{entry.id}":
                row.value = log_pb2.Position(index=entry.index).SerializeToString()
        return self._certify(wire.Receipt(entry=row), ZERO, _state_root([row] if row.value else [], 0))

    def range(self, first: int, limit: int) -> bytes:
        values = [entry.SerializeToString() for entry in self.entries[first - 1 :][:limit]]
        bounds = log_pb2.Log(oldest=self.oldest, newest=len(self.entries), hash=self.hash)
        rows = [wire.EntryClaim(kind="log/logs", name=LOG, value=bounds.SerializeToString())]
        if values:
            name = f"{LOG}/{first + len(values) - 1:019d}"
            rows.append(wire.EntryClaim(kind="log/entries", name=name, value=values[-1]))
        root = _state_root(rows, 0)
        return self._certify(
            wire.Receipt(entries=wire.EntriesClaim(entries=rows, predecessors=values[:-1])), ZERO, root
        )

    def _certify(self, receipt: wire.Receipt, results_root: bytes, state_root: bytes) -> bytes:
        validators = [wire.Validator(key=PUBLIC_KEY, power=1, leader_weight=1)]
        chain, now = bytes.fromhex(self.genesis.chain_id), int(1000 * (time.time() - self.age_seconds))
        both = validators_hash(validators)
        header = Header(1, chain, 1, self.height, ZERO, 0, now, 1, 1, 0, ZERO, results_root, state_root, both, both)
        subject = wire.Subject(kind=3, round=wire.Round(epoch=1, view=1), block=header.id)
        certificate = wire.Certificate(subject=subject, signers=wire.Signers(set_size=1, bitmap=b"\1"))
        certificate.signatures.append(KEY.sign(vote_message(chain, subject)).signature)
        receipt.steps.add(header=header.encode(), certificate=certificate, set=wire.ValidatorSet(validators=validators))
        receipt.seal = sha256(b"quorate.receipt.v1", receipt.SerializeToString())
        return receipt.SerializeToString()


def _state_root(rows: list[wire.EntryClaim], depth: int) -> bytes:
    """Also gives each row its siblings."""
    paths = [sha256(f"M{row.kind}/{row.name}".encode()) for row in rows]
    if len(rows) < 2:
        return sha256(b"\0", paths[0], sha256(rows[0].value)) if rows else ZERO
    sides = [int.from_bytes(path) >> (255 - depth) & 1 for path in paths]
    halves = [_state_root([r for r, at in zip(rows, sides, strict=True) if at == side], depth + 1) for side in (0, 1)]
    for row, side in zip(rows, sides, strict=True):
        row.siblings.insert(0, halves[1 - side])
    return sha256(b"\1", *halves)


def except_for(method: str, special: Callable[[Json], Json | Raw], usual: Answer) -> Answer:
    return lambda called, params: special(params) if called == method else usual(called, params)


class Clients:
    """Makes clients of the chain `fake`, and closes them after the test."""

    def __init__(self, cleanup: ExitStack) -> None:
        self._cleanup = cleanup

    def __call__(self, *nodes: Server | Node | str, **options: Any) -> Client:
        listed = [node.url if isinstance(node, Server) else node for node in nodes]
        return self._cleanup.enter_context(Client(Chain().genesis, listed, **options))
