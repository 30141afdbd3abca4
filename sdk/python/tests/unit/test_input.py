"""Genesis files, positions and arguments."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO, StringIO
from typing import Any

import pytest
from google.protobuf import descriptor_pb2, struct_pb2

from fake_chain import LOG, Chain, Clients, genesis_text
from quorate import Client, Genesis, Node, Position, Verifier
from quorate._proto.chain_pb2 import Schema
from quorate._settings import canonical_settings
from servers import Serve

A, B = "a" * 64, "b" * 64


@pytest.mark.parametrize(
    ("text", "position"), [("7", Position(7)), (f"7:{B}", Position(7, B)), (f"{A}:7:{B}", Position(7, B, A))]
)
def test_a_position_has_three_forms(text: str, position: Position) -> None:
    assert Position.parse(text) == Position.parse(text.upper()) == position
    assert str(position) == text


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("[]", "expected an object"),
        ('{"name": "a", "name": "b"}', "a key twice"),
        (genesis_text(colour="blue"), "unknown key 'colour'"),
        (genesis_text(delta="soon"), "delta: expected a duration"),
        (genesis_text(modules=[{"name": "log", "version": 99}]), "no version 99 of the module 'log'"),
        (genesis_text(modules=[{"name": "kv", "version": 1, "settings": {"colour": 1}}]), "settings .* of 'kv'"),
    ],
    ids=range(6),
)
def test_an_invalid_genesis_file_is_explained(text: str, problem: str) -> None:
    with pytest.raises(ValueError, match=problem):
        Genesis.parse(text)


def test_the_maps_of_settings_are_sorted_by_utf16_code_units() -> None:
    file = descriptor_pb2.FileDescriptorProto.FromString(struct_pb2.DESCRIPTOR.serialized_pb)
    schema = Schema(files=[file], settings_type="google.protobuf.Struct").SerializeToString()
    keys = ["", "a", "ab", "b", "\U0001f600", "\uff21"]

    encoded = canonical_settings("m", 1, dict.fromkeys(reversed(keys), True), schema)

    entries = (struct_pb2.Struct(fields={key: struct_pb2.Value(bool_value=True)}) for key in keys)
    assert encoded == b"".join(entry.SerializeToString() for entry in entries)


NUMBER: Any = 7
TEXT: Any = "no"
DURATION: Any = timedelta(seconds=1)
TEXT_FILE: Any = StringIO()
VERIFIER = Verifier(Chain().genesis)
BAD_CALLS: dict[str, Callable[[Client], object]] = {
    "not a log's full name": lambda client: client.log("orders"),
    "not a full key": lambda client: client.store.get("colour"),
    "data must have at most 61440 bytes": lambda client: client.log(LOG).append(bytes(61_441)),
    "data must be bytes or str": lambda client: client.log(LOG).append(NUMBER),
    "id must have 1 to 256 bytes": lambda client: client.log(LOG).append("a", id="é" * 129),
    "entry_key must not be empty": lambda client: client.log(LOG).append("a", entry_key=""),
    "entry_key must have at most 1024": lambda client: client.log(LOG).read_by_key(bytes(1025)),
    "data, key and headers must have": lambda client: client.log(LOG).append(bytes(61_440), headers={"a": ""}),
    "at most 64 headers": lambda client: client.log(LOG).append("a", headers=[("a", "")] * 65),
    "a header's name must have": lambda client: client.log(LOG).append("a", headers={"": "b"}),
    "a header must be a pair": lambda client: client.log(LOG).append("a", headers=TEXT),
    "limit must be from 1 to 1000": lambda client: client.log(LOG).read_by_key("a", limit=1001),
    "not a producer's name": lambda client: client.log(LOG).open_producer("auto:1"),
    "an iterator, not str": lambda client: client.log(LOG).append_all(TEXT),
    "an iterator, not dict": lambda client: client.log(LOG).append_all({"id": "data"}),
    "last must be from 3": lambda _: VERIFIER.verify_export(BytesIO(), LOG, first=3, last=2),
    "if_index must be from 1": lambda client: client.log(LOG).append("a", if_index=0),
    "timeout must be from": lambda client: client.log(LOG).append("a", timeout=float("nan")),
    "limit must be from 1 to 8192": lambda client: client.log(LOG).read(limit=0),
    "either after or last": lambda client: client.log(LOG).follow(after="1", last=1),
    "either if_absent or if_value": lambda client: client.store.put("a/b", "c", if_absent=True, if_value=""),
    "a log's name must be str": lambda client: client.log(NUMBER),
    "key must be str": lambda client: client.store.delete(NUMBER),
    "not a member's name": lambda client: client.log(LOG).append("a", member="alice/orders"),
    "if_exists must be bool": lambda client: client.log(LOG).append("a", if_exists=TEXT),
    "if_absent must be bool": lambda client: client.store.put("a/b", "c", if_absent=TEXT),
    "entries must be Iterable": lambda client: client.log(LOG).append_all(NUMBER),
    "timeout, in seconds, must be": lambda client: client.log(LOG).terms(timeout=DURATION),
    "after must be Position": lambda client: client.log(LOG).follow(after=DURATION),
    "method must be str": lambda client: client.call(NUMBER),
    "params must be Mapping": lambda client: client.call("log.trim", TEXT),
    "params must be JSON": lambda client: client.call("log.trim", {"log": b""}),
    "expiry_millis must be int": lambda _: VERIFIER.verify_unexecuted(b"", A, TEXT),
    "the file must be open": lambda _: VERIFIER.verify_export(TEXT_FILE, LOG),
    "each must be a function": lambda _: VERIFIER.verify_export(BytesIO(), LOG, TEXT),
    "path must be str or PathLike": lambda _: Verifier(NUMBER),
    "trusted_block must be str": lambda _: Verifier(Chain().genesis, NUMBER),
    "nodes must be str or Iterable": lambda _: Client(Chain().genesis, NUMBER),
    "token_file must be str": lambda _: Node("https://example.org", token_file=NUMBER),
    "must be like http://": lambda _: Node("example.org:9944"),
    "a port from 1 to 65535": lambda _: Node("https://example.org:99440"),
    "without a user name": lambda _: Node("https://ann:secret@example.org"),
    "printable ASCII": lambda _: Node("https://example.org", token="a secret"),
    "not a trusted block": lambda _: Client(Chain().genesis, "https://example.org", trusted_block="7"),
}


@pytest.mark.parametrize("problem", BAD_CALLS)
def test_bad_input_is_refused_before_anything_is_sent(problem: str, serve: Serve, connect: Clients) -> None:
    node = serve(Chain().node())
    with pytest.raises((ValueError, TypeError), match=problem) as raised:
        BAD_CALLS[problem](connect(node))
    assert node.methods == []
    assert "secret" not in str(raised.value)
