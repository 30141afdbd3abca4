from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Settings(_message.Message):
    __slots__ = ("max_keys", "max_bytes")
    MAX_KEYS_FIELD_NUMBER: _ClassVar[int]
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    max_keys: int
    max_bytes: int
    def __init__(self, max_keys: _Optional[int] = ..., max_bytes: _Optional[int] = ...) -> None: ...

class Call(_message.Message):
    __slots__ = ("put", "delete")
    PUT_FIELD_NUMBER: _ClassVar[int]
    DELETE_FIELD_NUMBER: _ClassVar[int]
    put: Put
    delete: Delete
    def __init__(self, put: _Optional[_Union[Put, _Mapping]] = ..., delete: _Optional[_Union[Delete, _Mapping]] = ...) -> None: ...

class Put(_message.Message):
    __slots__ = ("key", "value", "if_absent", "if_value")
    KEY_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    IF_ABSENT_FIELD_NUMBER: _ClassVar[int]
    IF_VALUE_FIELD_NUMBER: _ClassVar[int]
    key: str
    value: bytes
    if_absent: bool
    if_value: bytes
    def __init__(self, key: _Optional[str] = ..., value: _Optional[bytes] = ..., if_absent: _Optional[bool] = ..., if_value: _Optional[bytes] = ...) -> None: ...

class Delete(_message.Message):
    __slots__ = ("key", "if_value")
    KEY_FIELD_NUMBER: _ClassVar[int]
    IF_VALUE_FIELD_NUMBER: _ClassVar[int]
    key: str
    if_value: bytes
    def __init__(self, key: _Optional[str] = ..., if_value: _Optional[bytes] = ...) -> None: ...

class Result(_message.Message):
    __slots__ = ("created", "replaced", "deleted")
    CREATED_FIELD_NUMBER: _ClassVar[int]
    REPLACED_FIELD_NUMBER: _ClassVar[int]
    DELETED_FIELD_NUMBER: _ClassVar[int]
    created: str
    replaced: str
    deleted: str
    def __init__(self, created: _Optional[str] = ..., replaced: _Optional[str] = ..., deleted: _Optional[str] = ...) -> None: ...

class Entry(_message.Message):
    __slots__ = ("value", "owner", "height")
    VALUE_FIELD_NUMBER: _ClassVar[int]
    OWNER_FIELD_NUMBER: _ClassVar[int]
    HEIGHT_FIELD_NUMBER: _ClassVar[int]
    value: bytes
    owner: bytes
    height: int
    def __init__(self, value: _Optional[bytes] = ..., owner: _Optional[bytes] = ..., height: _Optional[int] = ...) -> None: ...
