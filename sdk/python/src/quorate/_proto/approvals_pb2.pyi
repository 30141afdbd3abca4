from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from typing import ClassVar as _ClassVar, Optional as _Optional

DESCRIPTOR: _descriptor.FileDescriptor

class Settings(_message.Message):
    __slots__ = ("max_bytes", "max_waiting", "retention_seconds")
    MAX_BYTES_FIELD_NUMBER: _ClassVar[int]
    MAX_WAITING_FIELD_NUMBER: _ClassVar[int]
    RETENTION_SECONDS_FIELD_NUMBER: _ClassVar[int]
    max_bytes: int
    max_waiting: int
    retention_seconds: int
    def __init__(self, max_bytes: _Optional[int] = ..., max_waiting: _Optional[int] = ..., retention_seconds: _Optional[int] = ...) -> None: ...
