from google.protobuf import descriptor_pb2 as _descriptor_pb2
from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Operation(_message.Message):
    __slots__ = ("module", "call")
    MODULE_FIELD_NUMBER: _ClassVar[int]
    CALL_FIELD_NUMBER: _ClassVar[int]
    module: str
    call: bytes
    def __init__(self, module: _Optional[str] = ..., call: _Optional[bytes] = ...) -> None: ...

class OperationResult(_message.Message):
    __slots__ = ("module", "result")
    MODULE_FIELD_NUMBER: _ClassVar[int]
    RESULT_FIELD_NUMBER: _ClassVar[int]
    module: str
    result: bytes
    def __init__(self, module: _Optional[str] = ..., result: _Optional[bytes] = ...) -> None: ...

class Schema(_message.Message):
    __slots__ = ("name", "version", "files", "settings_type", "default_settings", "call_type", "result_type", "query_type", "tables", "failures")
    class Table(_message.Message):
        __slots__ = ("name", "value_type", "sorted")
        NAME_FIELD_NUMBER: _ClassVar[int]
        VALUE_TYPE_FIELD_NUMBER: _ClassVar[int]
        SORTED_FIELD_NUMBER: _ClassVar[int]
        name: str
        value_type: str
        sorted: bool
        def __init__(self, name: _Optional[str] = ..., value_type: _Optional[str] = ..., sorted: _Optional[bool] = ...) -> None: ...
    class FailureReason(_message.Message):
        __slots__ = ("code", "variant", "template")
        CODE_FIELD_NUMBER: _ClassVar[int]
        VARIANT_FIELD_NUMBER: _ClassVar[int]
        TEMPLATE_FIELD_NUMBER: _ClassVar[int]
        code: str
        variant: int
        template: str
        def __init__(self, code: _Optional[str] = ..., variant: _Optional[int] = ..., template: _Optional[str] = ...) -> None: ...
    NAME_FIELD_NUMBER: _ClassVar[int]
    VERSION_FIELD_NUMBER: _ClassVar[int]
    FILES_FIELD_NUMBER: _ClassVar[int]
    SETTINGS_TYPE_FIELD_NUMBER: _ClassVar[int]
    DEFAULT_SETTINGS_FIELD_NUMBER: _ClassVar[int]
    CALL_TYPE_FIELD_NUMBER: _ClassVar[int]
    RESULT_TYPE_FIELD_NUMBER: _ClassVar[int]
    QUERY_TYPE_FIELD_NUMBER: _ClassVar[int]
    TABLES_FIELD_NUMBER: _ClassVar[int]
    FAILURES_FIELD_NUMBER: _ClassVar[int]
    name: str
    version: int
    files: _containers.RepeatedCompositeFieldContainer[_descriptor_pb2.FileDescriptorProto]
    settings_type: str
    default_settings: bytes
    call_type: str
    result_type: str
    query_type: str
    tables: _containers.RepeatedCompositeFieldContainer[Schema.Table]
    failures: _containers.RepeatedCompositeFieldContainer[Schema.FailureReason]
    def __init__(self, name: _Optional[str] = ..., version: _Optional[int] = ..., files: _Optional[_Iterable[_Union[_descriptor_pb2.FileDescriptorProto, _Mapping]]] = ..., settings_type: _Optional[str] = ..., default_settings: _Optional[bytes] = ..., call_type: _Optional[str] = ..., result_type: _Optional[str] = ..., query_type: _Optional[str] = ..., tables: _Optional[_Iterable[_Union[Schema.Table, _Mapping]]] = ..., failures: _Optional[_Iterable[_Union[Schema.FailureReason, _Mapping]]] = ...) -> None: ...
