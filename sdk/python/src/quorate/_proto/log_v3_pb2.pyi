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
    __slots__ = ("append", "trim", "attest", "attest_again", "share", "batch", "open_producer", "share_private", "grant", "request_keys", "publish_key")
    APPEND_FIELD_NUMBER: _ClassVar[int]
    TRIM_FIELD_NUMBER: _ClassVar[int]
    ATTEST_FIELD_NUMBER: _ClassVar[int]
    ATTEST_AGAIN_FIELD_NUMBER: _ClassVar[int]
    SHARE_FIELD_NUMBER: _ClassVar[int]
    BATCH_FIELD_NUMBER: _ClassVar[int]
    OPEN_PRODUCER_FIELD_NUMBER: _ClassVar[int]
    SHARE_PRIVATE_FIELD_NUMBER: _ClassVar[int]
    GRANT_FIELD_NUMBER: _ClassVar[int]
    REQUEST_KEYS_FIELD_NUMBER: _ClassVar[int]
    PUBLISH_KEY_FIELD_NUMBER: _ClassVar[int]
    append: Append
    trim: _log_pb2.Trim
    attest: _log_pb2.Attest
    attest_again: _log_pb2.Attest
    share: _log_v2_pb2.Share
    batch: Batch
    open_producer: OpenProducer
    share_private: SharePrivate
    grant: Grant
    request_keys: RequestKeys
    publish_key: PublishKey
    def __init__(self, append: _Optional[_Union[Append, _Mapping]] = ..., trim: _Optional[_Union[_log_pb2.Trim, _Mapping]] = ..., attest: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., attest_again: _Optional[_Union[_log_pb2.Attest, _Mapping]] = ..., share: _Optional[_Union[_log_v2_pb2.Share, _Mapping]] = ..., batch: _Optional[_Union[Batch, _Mapping]] = ..., open_producer: _Optional[_Union[OpenProducer, _Mapping]] = ..., share_private: _Optional[_Union[SharePrivate, _Mapping]] = ..., grant: _Optional[_Union[Grant, _Mapping]] = ..., request_keys: _Optional[_Union[RequestKeys, _Mapping]] = ..., publish_key: _Optional[_Union[PublishKey, _Mapping]] = ...) -> None: ...

class Append(_message.Message):
    __slots__ = ("log", "data", "id", "if_index", "if_revision", "entry_key", "headers", "generation")
    LOG_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    IF_INDEX_FIELD_NUMBER: _ClassVar[int]
    IF_REVISION_FIELD_NUMBER: _ClassVar[int]
    ENTRY_KEY_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    GENERATION_FIELD_NUMBER: _ClassVar[int]
    log: str
    data: bytes
    id: str
    if_index: int
    if_revision: int
    entry_key: bytes
    headers: _containers.RepeatedCompositeFieldContainer[_log_pb2.Header]
    generation: int
    def __init__(self, log: _Optional[str] = ..., data: _Optional[bytes] = ..., id: _Optional[str] = ..., if_index: _Optional[int] = ..., if_revision: _Optional[int] = ..., entry_key: _Optional[bytes] = ..., headers: _Optional[_Iterable[_Union[_log_pb2.Header, _Mapping]]] = ..., generation: _Optional[int] = ...) -> None: ...

class Batch(_message.Message):
    __slots__ = ("log", "numbering", "if_index", "if_revision", "entries", "generation")
    LOG_FIELD_NUMBER: _ClassVar[int]
    NUMBERING_FIELD_NUMBER: _ClassVar[int]
    IF_INDEX_FIELD_NUMBER: _ClassVar[int]
    IF_REVISION_FIELD_NUMBER: _ClassVar[int]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    GENERATION_FIELD_NUMBER: _ClassVar[int]
    log: str
    numbering: Numbering
    if_index: int
    if_revision: int
    entries: _containers.RepeatedCompositeFieldContainer[NewEntry]
    generation: int
    def __init__(self, log: _Optional[str] = ..., numbering: _Optional[_Union[Numbering, _Mapping]] = ..., if_index: _Optional[int] = ..., if_revision: _Optional[int] = ..., entries: _Optional[_Iterable[_Union[NewEntry, _Mapping]]] = ..., generation: _Optional[int] = ...) -> None: ...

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

class SharePrivate(_message.Message):
    __slots__ = ("terms", "generation", "check", "wraps")
    TERMS_FIELD_NUMBER: _ClassVar[int]
    GENERATION_FIELD_NUMBER: _ClassVar[int]
    CHECK_FIELD_NUMBER: _ClassVar[int]
    WRAPS_FIELD_NUMBER: _ClassVar[int]
    terms: _log_v2_pb2.Share
    generation: int
    check: bytes
    wraps: _containers.RepeatedCompositeFieldContainer[Wrap]
    def __init__(self, terms: _Optional[_Union[_log_v2_pb2.Share, _Mapping]] = ..., generation: _Optional[int] = ..., check: _Optional[bytes] = ..., wraps: _Optional[_Iterable[_Union[Wrap, _Mapping]]] = ...) -> None: ...

class Wrap(_message.Message):
    __slots__ = ("generation", "reader", "sealed")
    GENERATION_FIELD_NUMBER: _ClassVar[int]
    READER_FIELD_NUMBER: _ClassVar[int]
    SEALED_FIELD_NUMBER: _ClassVar[int]
    generation: int
    reader: Reader
    sealed: bytes
    def __init__(self, generation: _Optional[int] = ..., reader: _Optional[_Union[Reader, _Mapping]] = ..., sealed: _Optional[bytes] = ...) -> None: ...

class Reader(_message.Message):
    __slots__ = ("member", "key_hash")
    MEMBER_FIELD_NUMBER: _ClassVar[int]
    KEY_HASH_FIELD_NUMBER: _ClassVar[int]
    member: str
    key_hash: bytes
    def __init__(self, member: _Optional[str] = ..., key_hash: _Optional[bytes] = ...) -> None: ...

class Grant(_message.Message):
    __slots__ = ("log", "wraps")
    LOG_FIELD_NUMBER: _ClassVar[int]
    WRAPS_FIELD_NUMBER: _ClassVar[int]
    log: str
    wraps: _containers.RepeatedCompositeFieldContainer[Wrap]
    def __init__(self, log: _Optional[str] = ..., wraps: _Optional[_Iterable[_Union[Wrap, _Mapping]]] = ...) -> None: ...

class RequestKeys(_message.Message):
    __slots__ = ("members",)
    MEMBERS_FIELD_NUMBER: _ClassVar[int]
    members: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, members: _Optional[_Iterable[str]] = ...) -> None: ...

class PublishKey(_message.Message):
    __slots__ = ("key", "replace")
    KEY_FIELD_NUMBER: _ClassVar[int]
    REPLACE_FIELD_NUMBER: _ClassVar[int]
    key: bytes
    replace: bool
    def __init__(self, key: _Optional[bytes] = ..., replace: _Optional[bool] = ...) -> None: ...

class Result(_message.Message):
    __slots__ = ("appended", "repeated", "conflict", "unmet", "trimmed", "attested", "shared", "placed", "overtaken", "opened", "stored")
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
    STORED_FIELD_NUMBER: _ClassVar[int]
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
    stored: int
    def __init__(self, appended: _Optional[int] = ..., repeated: _Optional[int] = ..., conflict: _Optional[int] = ..., unmet: _Optional[int] = ..., trimmed: _Optional[_Union[_log_pb2.Trimmed, _Mapping]] = ..., attested: _Optional[_Union[_log_pb2.AttestOutcome, str]] = ..., shared: _Optional[int] = ..., placed: _Optional[_Union[Placed, _Mapping]] = ..., overtaken: _Optional[int] = ..., opened: _Optional[int] = ..., stored: _Optional[int] = ...) -> None: ...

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

class Content(_message.Message):
    __slots__ = ("data", "entry_key", "headers")
    DATA_FIELD_NUMBER: _ClassVar[int]
    ENTRY_KEY_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    data: bytes
    entry_key: bytes
    headers: _containers.RepeatedCompositeFieldContainer[_log_pb2.Header]
    def __init__(self, data: _Optional[bytes] = ..., entry_key: _Optional[bytes] = ..., headers: _Optional[_Iterable[_Union[_log_pb2.Header, _Mapping]]] = ...) -> None: ...
