from quorate._proto import log_pb2 as _log_pb2
from quorate._proto import log_v2_pb2 as _log_v2_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Settings(_message.Message):
    __slots__ = ("max_bytes", "max_logs", "shared", "expiring", "max_producers")
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_LOGS_FIELD_NUMBER: _ClassVar[int]
    SHARED_FIELD_NUMBER: _ClassVar[int]
    EXPIRING_FIELD_NUMBER: _ClassVar[int]
    MAX_PRODUCERS_FIELD_NUMBER: _ClassVar[int]
    max_bytes: int
    max_logs: int
    shared: _containers.RepeatedCompositeFieldContainer[_log_pb2.SharedLog]
    expiring: _containers.RepeatedScalarFieldContainer[str]
    max_producers: int
    def __init__(self, max_bytes: _Optional[int] = ..., max_logs: _Optional[int] = ..., shared: _Optional[_Iterable[_Union[_log_pb2.SharedLog, _Mapping]]] = ..., expiring: _Optional[_Iterable[str]] = ..., max_producers: _Optional[int] = ...) -> None: ...

class Call(_message.Message):
    __slots__ = ("append", "trim", "attest", "attest_again", "share", "batch", "open_producer")
    APPEND_FIELD_NUMBER: _ClassVar[int]
    TRIM_FIELD_NUMBER: _ClassVar[int]
    ATTEST_FIELD_NUMBER: _ClassVar[int]
    ATTEST_AGAIN_FIELD_NUMBER: _ClassVar[int]
    SHARE_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    OPEN_PRODUCER_FIELD_NUMBER: _ClassVar[int]
    append: Append
    trim: _log_pb2.Trim
    attest: _log_pb2.Attest
    attest_again: _log_pb2.Attest
    share: _log_v2_pb2.Share
    batch: Batch
    open_producer: OpenProducer
    def __init__(self, append: _Optional[_Union[Append, _Mapping]] = ..., trim: _Optional[_Union[_log_pb2.Trim, _Mapping]] = ..., attest: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., attest_again: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., share: _Optional[_Union[_log_v2_pb2.Share, _Mapping]] = ..., batch: _Optional[_Union[Batch, _Mapping]] = ..., open_producer: _Optional[_Union[OpenProducer, _Mapping]] = ...) -> None: ...

class Append(_message.Message):
    __slots__ = ("log", "data", "id", "if_index", "if_revision", "entry_key", "headers")
    LOG_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    IF_INDEX_FIELD_NUMBER: _ClassVar[int]
    IF_REVISION_FIELD_NUMBER: _ClassVar[int]
    ENTRY_KEY_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    log: str
    data: bytes
    id: str
    if_index: int
    if_revision: int
    entry_key: bytes
    headers: _containers.RepeatedCompositeFieldContainer[_log_pb2.Header]
    def __init__(self, log: _Optional[str] = ..., data: _Optional[bytes] = ..., id: _Optional[str] = ..., if_index: _Optional[int] = ..., if_revision: _Optional[int] = ..., entry_key: _Optional[bytes] = ..., headers: _Optional[_Iterable[_Union[_log_pb2.Header, _Mapping]]] = ...) -> None: ...

class Batch(_message.Message):
    __slots__ = ("log", "numbering", "if_index", "if_revision", "entries")
    LOG_FIELD_NUMBER: _ClassVar[int]
    NUMBERING_FIELD_NUMBER: _ClassVar[int]
    IF_INDEX_FIELD_NUMBER: _ClassVar[int]
    IF_REVISION_FIELD_NUMBER: _ClassVar[int]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    log: str
    numbering: Numbering
    if_index: int
    if_revision: int
    entries: _containers.RepeatedCompositeFieldContainer[NewEntry]
    def __init__(self, log: _Optional[str] = ..., numbering: _Optional[_Union[Numbering, _Mapping]] = ..., if_index: _Optional[int] = ..., if_revision: _Optional[int] = ..., entries: _Optional[_Iterable[_Union[NewEntry, _Mapping]]] = ...) -> None: ...

class Numbering(_message.Message):
    __slots__ = ("producer", "session", "previous", "last")
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    SESSION_FIELD_NUMBER: _ClassVar[int]
    PREVIOUS_FIELD_NUMBER: _ClassVar[int]
    LAST_FIELD_NUMBER: _ClassVar[int]
    producer: str
    session: bytes
    previous: int
    last: int
    def __init__(self, producer: _Optional[str] = ..., session: _Optional[bytes] = ..., previous: _Optional[int] = ..., last: _Optional[int] = ...) -> None: ...

class NewEntry(_message.Message):
    __slots__ = ("data", "id", "entry_key", "headers", "gap")
    DATA_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    ENTRY_KEY_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    GAP_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    id: str
    entry_key: bytes
    headers: _containers.RepeatedCompositeFieldContainer[_log_pb2.Header]
    gap: int
    def __init__(self, data: _Optional[bytes] = ..., id: _Optional[str] = ..., entry_key: _Optional[bytes] = ..., headers: _Optional[_Iterable[_Union[_log_pb2.Header, _Mapping]]] = ..., gap: _Optional[int] = ...) -> None: ...

class OpenProducer(_message.Message):
    __slots__ = ("log", "producer", "session")
    LOG_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    SESSION_FIELD_NUMBER: _ClassVar[int]
    log: str
    producer: str
    session: bytes
    def __init__(self, log: _Optional[str] = ..., producer: _Optional[str] = ..., session: _Optional[bytes] = ...) -> None: ...

class Result(_message.Message):
    __slots__ = ("appended", "repeated", "conflict", "unmet", "trimmed", "attested", "shared", "placed", "overtaken", "opened")
    APPENDED_FIELD_NUMBER: _ClassVar[int]
    REPEATED_FIELD_NUMBER: _ClassVar[int]
    CONFLICT_FIELD_NUMBER: _ClassVar[int]
    UNMET_FIELD_NUMBER: _ClassVar[int]
    TRIMMED_FIELD_NUMBER: _ClassVar[int]
    ATTESTED_FIELD_NUMBER: _ClassVar[int]
    SHARED_FIELD_NUMBER: _ClassVar[int]
    PLACED_FIELD_NUMBER: _ClassVar[int]
    OVERTAKEN_FIELD_NUMBER: _ClassVar[int]
    OPENED_FIELD_NUMBER: _ClassVar[int]
    appended: int
    repeated: int
    conflict: int
    unmet: int
    trimmed: _log_pb2.Trimmed
    attested: _log_pb2.AttestOutcome
    shared: int
    placed: Placed
    overtaken: int
    opened: int
    def __init__(self, appended: _Optional[int] = ..., repeated: _Optional[int] = ..., conflict: _Optional[int] = ..., unmet: _Optional[int] = ..., trimmed: _Optional[_Union[_log_pb2.Trimmed, _Mapping]] = ..., attested: _Optional[_Union[_log_pb2.AttestOutcome, str]] = ..., shared: _Optional[int] = ..., placed: _Optional[_Union[Placed, _Mapping]] = ..., overtaken: _Optional[int] = ..., opened: _Optional[int] = ...) -> None: ...

class Placed(_message.Message):
    __slots__ = ("count", "first", "repeated", "conflict")
    COUNT_FIELD_NUMBER: _ClassVar[int]
    FIRST_FIELD_NUMBER: _ClassVar[int]
    REPEATED_FIELD_NUMBER: _ClassVar[int]
    CONFLICT_FIELD_NUMBER: _ClassVar[int]
    count: int
    first: int
    repeated: _containers.RepeatedCompositeFieldContainer[Repeated]
    conflict: int
    def __init__(self, count: _Optional[int] = ..., first: _Optional[int] = ..., repeated: _Optional[_Iterable[_Union[Repeated, _Mapping]]] = ..., conflict: _Optional[int] = ...) -> None: ...

class Repeated(_message.Message):
    __slots__ = ("position", "index")
    POSITION_FIELD_NUMBER: _ClassVar[int]
    INDEX_FIELD_NUMBER: _ClassVar[int]
    position: int
    index: int
    def __init__(self, position: _Optional[int] = ..., index: _Optional[int] = ...) -> None: ...
