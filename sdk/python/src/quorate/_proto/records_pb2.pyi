from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Periods(_message.Message):
    __slots__ = ("since", "first", "closed")
    class Period(_message.Message):
        __slots__ = ("end", "next", "root")
        END_FIELD_NUMBER: _ClassVar[int]
        NEXT_FIELD_NUMBER: _ClassVar[int]
        ROOT_FIELD_NUMBER: _ClassVar[int]
        end: int
        next: int
        root: bytes
        def __init__(self, end: _Optional[int] = ..., next: _Optional[int] = ..., root: _Optional[bytes] = ...) -> None: ...
    SINCE_FIELD_NUMBER: _ClassVar[int]
    FIRST_FIELD_NUMBER: _ClassVar[int]
    CLOSED_FIELD_NUMBER: _ClassVar[int]
    since: int
    first: int
    closed: _containers.RepeatedCompositeFieldContainer[Periods.Period]
    def __init__(self, since: _Optional[int] = ..., first: _Optional[int] = ..., closed: _Optional[_Iterable[_Union[Periods.Period, _Mapping]]] = ...) -> None: ...
