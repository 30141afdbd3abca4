from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Transaction(_message.Message):
    __slots__ = ("body", "signature")
    BODY_FIELD_NUMBER: _ClassVar[int]
    SIGNATURE_FIELD_NUMBER: _ClassVar[int]
    body: bytes
    signature: bytes
    def __init__(self, body: _Optional[bytes] = ..., signature: _Optional[bytes] = ...) -> None: ...

class TransactionBody(_message.Message):
    __slots__ = ("chain_id", "sender", "salt", "expiry", "operations")
    CHAIN_ID_FIELD_NUMBER: _ClassVar[int]
    SENDER_FIELD_NUMBER: _ClassVar[int]
    SALT_FIELD_NUMBER: _ClassVar[int]
    EXPIRY_FIELD_NUMBER: _ClassVar[int]
    OPERATIONS_FIELD_NUMBER: _ClassVar[int]
    chain_id: bytes
    sender: bytes
    salt: bytes
    expiry: int
    operations: _containers.RepeatedScalarFieldContainer[bytes]
    def __init__(self, chain_id: _Optional[bytes] = ..., sender: _Optional[bytes] = ..., salt: _Optional[bytes] = ..., expiry: _Optional[int] = ..., operations: _Optional[_Iterable[bytes]] = ...) -> None: ...

class TransactionResult(_message.Message):
    __slots__ = ("transaction_id", "results", "failure")
    class Failure(_message.Message):
        __slots__ = ("operation", "module", "code", "details")
        OPERATION_FIELD_NUMBER: _ClassVar[int]
        MODULE_FIELD_NUMBER: _ClassVar[int]
        CODE_FIELD_NUMBER: _ClassVar[int]
        DETAILS_FIELD_NUMBER: _ClassVar[int]
        operation: int
        module: str
        code: str
        details: bytes
        def __init__(self, operation: _Optional[int] = ..., module: _Optional[str] = ..., code: _Optional[str] = ..., details: _Optional[bytes] = ...) -> None: ...
    TRANSACTION_ID_FIELD_NUMBER: _ClassVar[int]
    RESULTS_FIELD_NUMBER: _ClassVar[int]
    FAILURE_FIELD_NUMBER: _ClassVar[int]
    transaction_id: bytes
    results: _containers.RepeatedScalarFieldContainer[bytes]
    failure: TransactionResult.Failure
    def __init__(self, transaction_id: _Optional[bytes] = ..., results: _Optional[_Iterable[bytes]] = ..., failure: _Optional[_Union[TransactionResult.Failure, _Mapping]] = ...) -> None: ...
