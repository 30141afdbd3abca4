from google.protobuf.internal import containers as _containers
from google.protobuf import descriptor as _descriptor
from google.protobuf import message as _message
from collections.abc import Iterable as _Iterable, Mapping as _Mapping
from typing import ClassVar as _ClassVar, Optional as _Optional, Union as _Union

DESCRIPTOR: _descriptor.FileDescriptor

class Round(_message.Message):
    __slots__ = ("epoch", "view")
    EPOCH_FIELD_NUMBER: _ClassVar[int]
    VIEW_FIELD_NUMBER: _ClassVar[int]
    epoch: int
    view: int
    def __init__(self, epoch: _Optional[int] = ..., view: _Optional[int] = ...) -> None: ...

class Subject(_message.Message):
    __slots__ = ("kind", "round", "parent_view", "block")
    KIND_FIELD_NUMBER: _ClassVar[int]
    ROUND_FIELD_NUMBER: _ClassVar[int]
    PARENT_VIEW_FIELD_NUMBER: _ClassVar[int]
    BLOCK_FIELD_NUMBER: _ClassVar[int]
    kind: int
    round: Round
    parent_view: int
    block: bytes
    def __init__(self, kind: _Optional[int] = ..., round: _Optional[_Union[Round, _Mapping]] = ..., parent_view: _Optional[int] = ..., block: _Optional[bytes] = ...) -> None: ...

class Signers(_message.Message):
    __slots__ = ("set_size", "bitmap")
    SET_SIZE_FIELD_NUMBER: _ClassVar[int]
    BITMAP_FIELD_NUMBER: _ClassVar[int]
    set_size: int
    bitmap: bytes
    def __init__(self, set_size: _Optional[int] = ..., bitmap: _Optional[bytes] = ...) -> None: ...

class Certificate(_message.Message):
    __slots__ = ("subject", "signers", "signatures")
    SUBJECT_FIELD_NUMBER: _ClassVar[int]
    SIGNERS_FIELD_NUMBER: _ClassVar[int]
    SIGNATURES_FIELD_NUMBER: _ClassVar[int]
    subject: Subject
    signers: Signers
    signatures: _containers.RepeatedScalarFieldContainer[bytes]
    def __init__(self, subject: _Optional[_Union[Subject, _Mapping]] = ..., signers: _Optional[_Union[Signers, _Mapping]] = ..., signatures: _Optional[_Iterable[bytes]] = ...) -> None: ...

class ValidatorSet(_message.Message):
    __slots__ = ("validators",)
    VALIDATORS_FIELD_NUMBER: _ClassVar[int]
    validators: _containers.RepeatedCompositeFieldContainer[Validator]
    def __init__(self, validators: _Optional[_Iterable[_Union[Validator, _Mapping]]] = ...) -> None: ...

class Validator(_message.Message):
    __slots__ = ("key", "power", "leader_weight")
    KEY_FIELD_NUMBER: _ClassVar[int]
    POWER_FIELD_NUMBER: _ClassVar[int]
    LEADER_WEIGHT_FIELD_NUMBER: _ClassVar[int]
    key: bytes
    power: int
    leader_weight: int
    def __init__(self, key: _Optional[bytes] = ..., power: _Optional[int] = ..., leader_weight: _Optional[int] = ...) -> None: ...

class Receipt(_message.Message):
    __slots__ = ("checkpoint", "steps", "descent", "entry", "execution", "unexecuted", "entries", "seal")
    CHECKPOINT_FIELD_NUMBER: _ClassVar[int]
    STEPS_FIELD_NUMBER: _ClassVar[int]
    DESCENT_FIELD_NUMBER: _ClassVar[int]
    ENTRY_FIELD_NUMBER: _ClassVar[int]
    EXECUTION_FIELD_NUMBER: _ClassVar[int]
    UNEXECUTED_FIELD_NUMBER: _ClassVar[int]
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    SEAL_FIELD_NUMBER: _ClassVar[int]
    checkpoint: Checkpoint
    steps: _containers.RepeatedCompositeFieldContainer[Step]
    descent: _containers.RepeatedScalarFieldContainer[bytes]
    entry: EntryClaim
    execution: ExecutionClaim
    unexecuted: UnexecutedClaim
    entries: EntriesClaim
    seal: bytes
    def __init__(self, checkpoint: _Optional[_Union[Checkpoint, _Mapping]] = ..., steps: _Optional[_Iterable[_Union[Step, _Mapping]]] = ..., descent: _Optional[_Iterable[bytes]] = ..., entry: _Optional[_Union[EntryClaim, _Mapping]] = ..., execution: _Optional[_Union[ExecutionClaim, _Mapping]] = ..., unexecuted: _Optional[_Union[UnexecutedClaim, _Mapping]] = ..., entries: _Optional[_Union[EntriesClaim, _Mapping]] = ..., seal: _Optional[bytes] = ...) -> None: ...

class Checkpoint(_message.Message):
    __slots__ = ("header", "set")
    HEADER_FIELD_NUMBER: _ClassVar[int]
    SET_FIELD_NUMBER: _ClassVar[int]
    header: bytes
    set: ValidatorSet
    def __init__(self, header: _Optional[bytes] = ..., set: _Optional[_Union[ValidatorSet, _Mapping]] = ...) -> None: ...

class Step(_message.Message):
    __slots__ = ("header", "certificate", "set")
    HEADER_FIELD_NUMBER: _ClassVar[int]
    CERTIFICATE_FIELD_NUMBER: _ClassVar[int]
    SET_FIELD_NUMBER: _ClassVar[int]
    header: bytes
    certificate: Certificate
    set: ValidatorSet
    def __init__(self, header: _Optional[bytes] = ..., certificate: _Optional[_Union[Certificate, _Mapping]] = ..., set: _Optional[_Union[ValidatorSet, _Mapping]] = ...) -> None: ...

class EntryClaim(_message.Message):
    __slots__ = ("kind", "name", "value", "siblings", "other", "parts")
    KIND_FIELD_NUMBER: _ClassVar[int]
    NAME_FIELD_NUMBER: _ClassVar[int]
    VALUE_FIELD_NUMBER: _ClassVar[int]
    SIBLINGS_FIELD_NUMBER: _ClassVar[int]
    OTHER_FIELD_NUMBER: _ClassVar[int]
    PARTS_FIELD_NUMBER: _ClassVar[int]
    kind: str
    name: str
    value: bytes
    siblings: _containers.RepeatedScalarFieldContainer[bytes]
    other: Leaf
    parts: _containers.RepeatedCompositeFieldContainer[EntryClaim]
    def __init__(self, kind: _Optional[str] = ..., name: _Optional[str] = ..., value: _Optional[bytes] = ..., siblings: _Optional[_Iterable[bytes]] = ..., other: _Optional[_Union[Leaf, _Mapping]] = ..., parts: _Optional[_Iterable[_Union[EntryClaim, _Mapping]]] = ...) -> None: ...

class EntriesClaim(_message.Message):
    __slots__ = ("entries", "predecessors", "runs")
    ENTRIES_FIELD_NUMBER: _ClassVar[int]
    PREDECESSORS_FIELD_NUMBER: _ClassVar[int]
    RUNS_FIELD_NUMBER: _ClassVar[int]
    entries: _containers.RepeatedCompositeFieldContainer[EntryClaim]
    predecessors: _containers.RepeatedScalarFieldContainer[bytes]
    runs: _containers.RepeatedCompositeFieldContainer[Run]
    def __init__(self, entries: _Optional[_Iterable[_Union[EntryClaim, _Mapping]]] = ..., predecessors: _Optional[_Iterable[bytes]] = ..., runs: _Optional[_Iterable[_Union[Run, _Mapping]]] = ...) -> None: ...

class Run(_message.Message):
    __slots__ = ("values", "siblings", "openings")
    VALUES_FIELD_NUMBER: _ClassVar[int]
    SIBLINGS_FIELD_NUMBER: _ClassVar[int]
    OPENINGS_FIELD_NUMBER: _ClassVar[int]
    values: _containers.RepeatedScalarFieldContainer[bytes]
    siblings: _containers.RepeatedScalarFieldContainer[bytes]
    openings: _containers.RepeatedScalarFieldContainer[bytes]
    def __init__(self, values: _Optional[_Iterable[bytes]] = ..., siblings: _Optional[_Iterable[bytes]] = ..., openings: _Optional[_Iterable[bytes]] = ...) -> None: ...

class Leaf(_message.Message):
    __slots__ = ("key_hash", "value_hash")
    KEY_HASH_FIELD_NUMBER: _ClassVar[int]
    VALUE_HASH_FIELD_NUMBER: _ClassVar[int]
    key_hash: bytes
    value_hash: bytes
    def __init__(self, key_hash: _Optional[bytes] = ..., value_hash: _Optional[bytes] = ...) -> None: ...

class UnexecutedClaim(_message.Message):
    __slots__ = ("id", "expiry", "entry", "gaps")
    ID_FIELD_NUMBER: _ClassVar[int]
    EXPIRY_FIELD_NUMBER: _ClassVar[int]
    ENTRY_FIELD_NUMBER: _ClassVar[int]
    GAPS_FIELD_NUMBER: _ClassVar[int]
    id: bytes
    expiry: int
    entry: EntryClaim
    gaps: _containers.RepeatedCompositeFieldContainer[Gap]
    def __init__(self, id: _Optional[bytes] = ..., expiry: _Optional[int] = ..., entry: _Optional[_Union[EntryClaim, _Mapping]] = ..., gaps: _Optional[_Iterable[_Union[Gap, _Mapping]]] = ...) -> None: ...

class Gap(_message.Message):
    __slots__ = ("siblings", "other")
    SIBLINGS_FIELD_NUMBER: _ClassVar[int]
    OTHER_FIELD_NUMBER: _ClassVar[int]
    siblings: _containers.RepeatedScalarFieldContainer[bytes]
    other: Leaf
    def __init__(self, siblings: _Optional[_Iterable[bytes]] = ..., other: _Optional[_Union[Leaf, _Mapping]] = ...) -> None: ...

class ExecutionClaim(_message.Message):
    __slots__ = ("result", "index", "siblings", "content")
    RESULT_FIELD_NUMBER: _ClassVar[int]
    INDEX_FIELD_NUMBER: _ClassVar[int]
    SIBLINGS_FIELD_NUMBER: _ClassVar[int]
    CONTENT_FIELD_NUMBER: _ClassVar[int]
    result: bytes
    index: int
    siblings: _containers.RepeatedScalarFieldContainer[bytes]
    content: bytes
    def __init__(self, result: _Optional[bytes] = ..., index: _Optional[int] = ..., siblings: _Optional[_Iterable[bytes]] = ..., content: _Optional[bytes] = ...) -> None: ...
