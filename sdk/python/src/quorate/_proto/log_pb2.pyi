from google.protobuf.internal import containers as _containers
from google.protobuf.internal import enum_type_wrapper as _enum_type_wrapper
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class AttestOutcome(int, metaclass=_enum_type_wrapper.EnumTypeWrapper):
    __slots__ = ()
    ATTEST_OUTCOME_UNSPECIFIED: _ClassVar[AttestOutcome]
    PENDING: _ClassVar[AttestOutcome]
    AGREED: _ClassVar[AttestOutcome]
    DIVERGED: _ClassVar[AttestOutcome]
ATTEST_OUTCOME_UNSPECIFIED: AttestOutcome
PENDING: AttestOutcome
AGREED: AttestOutcome
DIVERGED: AttestOutcome

class Settings(_message.Message):
    __slots__ = ("max_bytes", "max_logs", "shared")
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_LOGS_FIELD_NUMBER: _ClassVar[int]
    SHARED_FIELD_NUMBER: _ClassVar[int]
    max_bytes: int
    max_logs: int
    shared: _containers.RepeatedCompositeFieldContainer[SharedLog]
    def __init__(self, max_bytes: _Optional[int] = ..., max_logs: _Optional[int] = ..., shared: _Optional[_Iterable[_Union[SharedLog, _Mapping]]] = ...) -> None: ...

class SharedLog(_message.Message):
    __slots__ = ("name", "members", "retention_millis", "attestation")
    NAME_FIELD_NUMBER: _ClassVar[int]
    MEMBERS_FIELD_NUMBER: _ClassVar[int]
    RETENTION_MILLIS_FIELD_NUMBER: _ClassVar[int]
    ATTESTATION_FIELD_NUMBER: _ClassVar[int]
    name: str
    members: _containers.RepeatedScalarFieldContainer[str]
    retention_millis: int
    attestation: AttestationSettings
    def __init__(self, name: _Optional[str] = ..., members: _Optional[_Iterable[str]] = ..., retention_millis: _Optional[int] = ..., attestation: _Optional[_Union[AttestationSettings, _Mapping]] = ...) -> None: ...

class AttestationSettings(_message.Message):
    __slots__ = ("window", "skip_indexes", "skip_members")
    WINDOW_FIELD_NUMBER: _ClassVar[int]
    SKIP_INDEXES_FIELD_NUMBER: _ClassVar[int]
    SKIP_MEMBERS_FIELD_NUMBER: _ClassVar[int]
    window: int
    skip_indexes: _containers.RepeatedScalarFieldContainer[int]
    skip_members: _containers.RepeatedScalarFieldContainer[str]
    def __init__(self, window: _Optional[int] = ..., skip_indexes: _Optional[_Iterable[int]] = ..., skip_members: _Optional[_Iterable[str]] = ...) -> None: ...

class Trim(_message.Message):
    __slots__ = ("log", "before")
    LOG_FIELD_NUMBER: _ClassVar[int]
    BEFORE_FIELD_NUMBER: _ClassVar[int]
    log: str
    before: int
    def __init__(self, log: _Optional[str] = ..., before: _Optional[int] = ...) -> None: ...

class Attest(_message.Message):
    __slots__ = ("log", "index", "digest", "skips")
    LOG_FIELD_NUMBER: _ClassVar[int]
    INDEX_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    SKIPS_FIELD_NUMBER: _ClassVar[int]
    log: str
    index: int
    digest: bytes
    skips: int
    def __init__(self, log: _Optional[str] = ..., index: _Optional[int] = ..., digest: _Optional[bytes] = ..., skips: _Optional[int] = ...) -> None: ...

class Trimmed(_message.Message):
    __slots__ = ("count", "oldest", "more")
    COUNT_FIELD_NUMBER: _ClassVar[int]
    OLDEST_FIELD_NUMBER: _ClassVar[int]
    MORE_FIELD_NUMBER: _ClassVar[int]
    count: int
    oldest: int
    more: bool
    def __init__(self, count: _Optional[int] = ..., oldest: _Optional[int] = ..., more: _Optional[bool] = ...) -> None: ...

class Log(_message.Message):
    __slots__ = ("oldest", "newest", "hash", "agreement", "tree")
    OLDEST_FIELD_NUMBER: _ClassVar[int]
    NEWEST_FIELD_NUMBER: _ClassVar[int]
    HASH_FIELD_NUMBER: _ClassVar[int]
    AGREEMENT_FIELD_NUMBER: _ClassVar[int]
    TREE_FIELD_NUMBER: _ClassVar[int]
    oldest: int
    newest: int
    hash: bytes
    agreement: Agreement
    tree: Tree
    def __init__(self, oldest: _Optional[int] = ..., newest: _Optional[int] = ..., hash: _Optional[bytes] = ..., agreement: _Optional[_Union[Agreement, _Mapping]] = ..., tree: _Optional[_Union[Tree, _Mapping]] = ...) -> None: ...

class Tree(_message.Message):
    __slots__ = ("first", "root")
    FIRST_FIELD_NUMBER: _ClassVar[int]
    ROOT_FIELD_NUMBER: _ClassVar[int]
    first: int
    root: bytes
    def __init__(self, first: _Optional[int] = ..., root: _Optional[bytes] = ...) -> None: ...

class Agreement(_message.Message):
    __slots__ = ("agreed", "due", "skips", "settings_hash", "prepaid_from")
    AGREED_FIELD_NUMBER: _ClassVar[int]
    DUE_FIELD_NUMBER: _ClassVar[int]
    SKIPS_FIELD_NUMBER: _ClassVar[int]
    SETTINGS_HASH_FIELD_NUMBER: _ClassVar[int]
    PREPAID_FROM_FIELD_NUMBER: _ClassVar[int]
    agreed: AgreedState
    due: int
    skips: int
    settings_hash: bytes
    prepaid_from: int
    def __init__(self, agreed: _Optional[_Union[AgreedState, _Mapping]] = ..., due: _Optional[int] = ..., skips: _Optional[int] = ..., settings_hash: _Optional[bytes] = ..., prepaid_from: _Optional[int] = ...) -> None: ...

class AgreedState(_message.Message):
    __slots__ = ("index", "digest")
    INDEX_FIELD_NUMBER: _ClassVar[int]
    DIGEST_FIELD_NUMBER: _ClassVar[int]
    index: int
    digest: bytes
    def __init__(self, index: _Optional[int] = ..., digest: _Optional[bytes] = ...) -> None: ...

class Entry(_message.Message):
    __slots__ = ("index", "previous_hash", "member", "key", "height", "time", "id", "data", "entry_key", "headers", "producer", "sequence")
    INDEX_FIELD_NUMBER: _ClassVar[int]
    PREVIOUS_HASH_FIELD_NUMBER: _ClassVar[int]
    MEMBER_FIELD_NUMBER: _ClassVar[int]
    KEY_FIELD_NUMBER: _ClassVar[int]
    HEIGHT_FIELD_NUMBER: _ClassVar[int]
    TIME_FIELD_NUMBER: _ClassVar[int]
    ID_FIELD_NUMBER: _ClassVar[int]
    DATA_FIELD_NUMBER: _ClassVar[int]
    ENTRY_KEY_FIELD_NUMBER: _ClassVar[int]
    HEADERS_FIELD_NUMBER: _ClassVar[int]
    PRODUCER_FIELD_NUMBER: _ClassVar[int]
    SEQUENCE_FIELD_NUMBER: _ClassVar[int]
    index: int
    previous_hash: bytes
    member: str
    key: bytes
    height: int
    time: int
    id: str
    data: bytes
    entry_key: bytes
    headers: _containers.RepeatedCompositeFieldContainer[Header]
    producer: str
    sequence: int
    def __init__(self, index: _Optional[int] = ..., previous_hash: _Optional[bytes] = ..., member: _Optional[str] = ..., key: _Optional[bytes] = ..., height: _Optional[int] = ..., time: _Optional[int] = ..., id: _Optional[str] = ..., data: _Optional[bytes] = ..., entry_key: _Optional[bytes] = ..., headers: _Optional[_Iterable[_Union[Header, _Mapping]]] = ..., producer: _Optional[str] = ..., sequence: _Optional[int] = ...) -> None: ...

class Header(_message.Message):
    __slots__ = ("name", "value")
    NAME_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    name: str
    value: bytes
    def __init__(self, name: _Optional[str] = ..., value: _Optional[bytes] = ...) -> None: ...

class Position(_message.Message):
    __slots__ = ("index",)
    INDEX_FIELD_NUMBER: _ClassVar[int]
    index: int
    def __init__(self, index: _Optional[int] = ...) -> None: ...
