from quorate._proto import log_pb2 as _log_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Settings(_message.Message):
    __slots__ = ("max_bytes", "max_logs", "shared", "expiring")
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_LOGS_FIELD_NUMBER: _ClassVar[int]
    SHARED_FIELD_NUMBER: _ClassVar[int]
    EXPIRING_FIELD_NUMBER: _ClassVar[int]
    max_bytes: int
    max_logs: int
    shared: _containers.RepeatedCompositeFieldContainer[_log_pb2.SharedLog]
    expiring: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, max_bytes: _Optional[int] = ..., max_logs: _Optional[int] = ..., shared: _Optional[_Iterable[_Union[_log_pb2.SharedLog, _Mapping]]] = ..., expiring: _Optional[_Iterable[str]] = ...) -> None: ...

class Share(_message.Message):
    __slots__ = ("log", "writers", "retention_millis", "expire")
    LOG_FIELD_NUMBER: _ClassVar[int]
    WRITERS_FIELD_NUMBER: _ClassVar[int]
    RETENTION_MILLIS_FIELD_NUMBER: _ClassVar[int]
    EXPIRE_FIELD_NUMBER: _ClassVar[int]
    log: str
    writers: _containers.RepeatedScalarFieldContainer[str]
    retention_millis: int
    expire: bool
    def __init__(self, log: _Optional[str] = ..., writers: _Optional[_Iterable[str]] = ..., retention_millis: _Optional[int] = ..., expire: _Optional[bool] = ...) -> None: ...
