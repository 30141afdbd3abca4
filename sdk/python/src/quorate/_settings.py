"""The canonical form of a module's settings (encodings.md, Genesis)."""

import base64
from typing import Any

from google.protobuf import descriptor_pool, empty_pb2, json_format, message_factory
from google.protobuf.message import Message
from google.protobuf.unknown_fields import UnknownFieldSet

from quorate._proto import approvals_pb2, chain_pb2, kv_pb2, log_pb2, log_v2_pb2, log_v3_pb2, quorum_pb2

# These values are part of chain ids, so they never change.
_DEFAULTS: dict[tuple[str, int], Message] = {
    ("quorum", 1): quorum_pb2.Settings(max_open_decisions=100_000, max_bytes=2**30, retention_millis=604_800_000),
    ("kv", 1): kv_pb2.Settings(max_keys=1_000_000, max_bytes=2**30),
    ("approvals", 1): approvals_pb2.Settings(max_bytes=2**30, max_waiting=32, retention_seconds=2_592_000),
    ("log", 1): log_pb2.Settings(max_bytes=2**30, max_logs=10_000),
    ("log", 2): log_v2_pb2.Settings(max_bytes=2**30, max_logs=10_000),
    ("log", 3): log_v3_pb2.Settings(max_bytes=2**38, max_logs=10_000, max_producers=1_000_000),
}


def canonical_settings(name: str, version: int, given: object, schema: bytes | None) -> bytes:
    defaults = _DEFAULTS.get((name, version)) if schema is None else _defaults_of_jar(schema)
    if defaults is None:
        raise ValueError(f"this package has no version {version} of the module {name!r}: install a newer release")
    chosen = json_format.ParseDict(_with_base64(defaults.DESCRIPTOR, {} if given is None else given), type(defaults)())
    settings = type(defaults)()
    settings.CopyFrom(defaults)
    for field, _ in chosen.ListFields():
        settings.ClearField(field.name)
    settings.MergeFrom(chosen)
    return _encode(settings)


def _defaults_of_jar(encoded: bytes) -> Message:
    schema = chain_pb2.Schema.FromString(encoded)
    pool = descriptor_pool.DescriptorPool()
    for file in schema.files:
        pool.AddSerializedFile(file.SerializeToString())
    kind = message_factory.GetMessageClass(pool.FindMessageTypeByName(schema.settings_type))
    return kind.FromString(schema.default_settings)


def _is_map(field: Any) -> bool:
    return field.message_type is not None and bool(field.message_type.GetOptions().map_entry)


def _with_base64(descriptor: Any, json: Any) -> Any:
    """Bytes are given in hex (encodings.md, JSON), but Protobuf's library reads only Base64."""
    if descriptor.full_name == "google.protobuf.BytesValue":
        return _field_with_base64(descriptor.fields_by_name["value"], json)
    if not isinstance(json, dict) or descriptor.full_name.startswith("google.protobuf."):
        return json
    fields = {name: field for field in descriptor.fields for name in (field.name, field.json_name)}
    return {name: _field_with_base64(fields[name], value) if name in fields else value for name, value in json.items()}


def _field_with_base64(field: Any, json: Any) -> Any:
    if json is None:
        return None
    if _is_map(field) and isinstance(json, dict):
        return {key: _field_with_base64(field.message_type.fields_by_name["value"], v) for key, v in json.items()}
    if field.is_repeated and isinstance(json, list):
        return [_field_with_base64(field, item) for item in json]
    if field.message_type is not None:
        return _with_base64(field.message_type, json)
    return base64.b64encode(bytes.fromhex(json)).decode() if field.type == field.TYPE_BYTES else json


def _encode(message: Message) -> bytes:
    """The library's encoding, except for the order of maps, which it does not specify."""
    parts = []
    for field, value in message.ListFields():
        if field.message_type is None:
            parts.append(type(message)(**{field.name: value}).SerializeToString())
        elif _is_map(field):
            parts += [_encode_map_entry(message, field, key) for key in sorted(value, key=lambda k: _rank(field, k))]
        else:
            parts += [_delimited(field.number, _encode(item)) for item in (value if field.is_repeated else [value])]
    return b"".join(parts)


def _encode_map_entry(message: Message, field: Any, key: str | int) -> bytes:
    value = getattr(message, field.name)[key]
    if not isinstance(value, Message):
        return type(message)(**{field.name: {key: value}}).SerializeToString()
    hollow = type(message)(**{field.name: {key: type(value)()}}).SerializeToString()
    entry: Any = UnknownFieldSet(empty_pb2.Empty.FromString(hollow))[0].data
    return _delimited(field.number, entry.removesuffix(_delimited(2, b"")) + _delimited(2, _encode(value)))


def _rank(field: Any, key: str | int) -> bytes | int:
    if isinstance(key, str):
        return key.encode("utf-16-be")
    half = 2**31 if field.message_type.fields_by_name["key"].cpp_type == field.CPPTYPE_UINT32 else 2**63
    return key - 2 * half if key >= half else key


def _delimited(number: int, payload: bytes) -> bytes:
    return _varint(number << 3 | 2) + _varint(len(payload)) + payload


def _varint(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + _varint(number >> 7)
