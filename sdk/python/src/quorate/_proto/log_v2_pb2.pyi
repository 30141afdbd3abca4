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

class Call(_message.Message):
    __slots__ = ("append", "trim", "attest", "attest_again", "share")
    APPEND_FIELD_NUMBER: _ClassVar[int]
    TRIM_FIELD_NUMBER: _ClassVar[int]
    ATTEST_FIELD_NUMBER: _ClassVar[int]
    ATTEST_AGAIN_FIELD_NUMBER: _ClassVar[int]
    SHARE_FIELD_NUMBER: _ClassVar[int]
    append: Append
    trim: _log_pb2.Trim
    attest: _log_pb2.Attest
    attest_again: _log_pb2.Attest
    share: Share
    def __init__(self, append: _Optional[_Union[Append, _Mapping]] = ..., trim: _Optional[_Union[_log_pb2.Trim, _Mapping]] = ..., attest: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., attest_again: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., share: _Optional[_Union[Share, _Mapping]] = ...) -> None: ...

class Append(_message.Message):
    __slots__ = ("log", "data", "id", "if_index", "if_revision")
    LOG_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    IF_INDEX_FIELD_NUMBER: _ClassVar[int]
    IF_REVISION_FIELD_NUMBER: _ClassVar[int]
    log: str
    data: bytes
    id: str
    if_index: int
    if_revision: int
    def __init__(self, log: _Optional[str] = ..., data: _Optional[bytes] = ..., id: _Optional[str] = ..., if_index: _Optional[int] = ..., if_revision: _Optional[int] = ...) -> None: ...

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

class Result(_message.Message):
    __slots__ = ("appended", "repeated", "conflict", "unmet", "trimmed", "attested", "shared")
    APPENDED_FIELD_NUMBER: _ClassVar[int]
    REPEATED_FIELD_NUMBER: _ClassVar[int]
    CONFLICT_FIELD_NUMBER: _ClassVar[int]
    UNMET_FIELD_NUMBER: _ClassVar[int]
    TRIMMED_FIELD_NUMBER: _ClassVar[int]
    ATTESTED_FIELD_NUMBER: _ClassVar[int]
    SHARED_FIELD_NUMBER: _ClassVar[int]
    appended: int
    repeated: int
    conflict: int
    unmet: int
    trimmed: _log_pb2.Trimmed
    attested: _log_pb2.AttestOutcome
    shared: int
    def __init__(self, appended: _Optional[int] = ..., repeated: _Optional[int] = ..., conflict: _Optional[int] = ..., unmet: _Optional[int] = ..., trimmed: _Optional[_Union[_log_pb2.Trimmed, _Mapping]] = ..., attested: _Optional[_Union[_log_pb2.AttestOutcome, str]] = ..., shared: _Optional[int] = ...) -> None: ...
