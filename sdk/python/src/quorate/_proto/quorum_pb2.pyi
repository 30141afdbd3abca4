from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Settings(_message.Message):
    __slots__ = ("max_open_decisions", "max_bytes", "retention_millis", "weights")
    MAX_OPEN_DECISIONS_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    RETENTION_MILLIS_FIELD_NUMBER: _ClassVar[int]
    WEIGHTS_FIELD_NUMBER: _ClassVar[int]
    max_open_decisions: int
    max_bytes: int
    retention_millis: int
    weights: _containers.RepeatedCompositeFieldContainer[Weight]
    def __init__(self, max_open_decisions: _Optional[int] = ..., max_bytes: _Optional[int] = ..., retention_millis: _Optional[int] = ..., weights: _Optional[_Iterable[_Union[Weight, _Mapping]]] = ...) -> None: ...

class Weight(_message.Message):
    __slots__ = ("account", "weight")
    ACCOUNT_FIELD_NUMBER: _ClassVar[int]
    WEIGHT_FIELD_NUMBER: _ClassVar[int]
    account: str
    weight: int
    def __init__(self, account: _Optional[str] = ..., weight: _Optional[int] = ...) -> None: ...
