"""Regenerates src/quorate/_proto from the repository's .proto files.

Run `pip install '.[generate]'`, and then `python scripts/generate.py`.
"""

import subprocess
import sys
import tempfile
from pathlib import Path

from google.protobuf.descriptor_pb2 import DescriptorProto, FileDescriptorSet

PACKAGE = Path(__file__).resolve().parents[1]
MODULES = ["protocol", "chain", "apps/log/core", "apps/decisions/core", "apps/approvals/core"]

# The messages that the package uses, by file. Those that they contain are generated too, and no others.
NEEDED = {
    "approvals": ["Settings"],
    "chain": ["Operation", "OperationResult", "Schema"],
    "kv": ["Settings", "Call", "Result", "Entry"],
    "log": ["Settings", "Log", "Entry", "Position"],
    "log_v2": ["Settings"],
    "log_v3": ["Settings", "Call", "Result", "Content"],
    "quorum": ["Settings"],
    "records": ["Periods"],
    "transaction": ["Transaction", "TransactionBody", "TransactionResult"],
    "wire": ["Receipt"],
}


def protoc(*arguments: str) -> None:
    subprocess.run([sys.executable, "-m", "grpc_tools.protoc", *arguments], check=True)


def field_types(message: DescriptorProto) -> list[str]:
    nested = [name for inner in message.nested_type for name in field_types(inner)]
    return [field.type_name for field in message.field] + nested


def moved(path: str) -> str:
    return path.replace("quorate/", "quorate/_proto/")


def prune(files: FileDescriptorSet) -> None:
    own = [file for file in files.file if file.name.startswith("quorate/")]
    messages = {f".{file.package}.{message.name}": message for file in own for message in file.message_type}
    pending = [f".{file.package}.{name}" for file in own for name in NEEDED[Path(file.name).stem]]
    kept = set()
    while pending:
        name = pending.pop()
        if name not in kept:
            kept.add(name)
            pending += field_types(messages[name]) if name in messages else []
    for file in own:
        for types in (file.message_type, file.enum_type):
            for at in reversed(range(len(types))):
                if f".{file.package}.{types[at].name}" not in kept:
                    del types[at]
        file.name = moved(file.name)
        file.dependency[:] = [moved(path) for path in file.dependency]
        file.ClearField("options")


def main() -> None:
    sources = [f"quorate/{name}.proto" for name in NEEDED]
    includes = [f"-I{PACKAGE.parents[1] / module / 'src/main/proto'}" for module in MODULES]
    with tempfile.TemporaryDirectory() as scratch:
        compiled = Path(scratch, "descriptors")
        protoc(*includes, "--include_imports", f"--descriptor_set_out={compiled}", *sources)
        files = FileDescriptorSet.FromString(compiled.read_bytes())
        prune(files)
        compiled.write_bytes(files.SerializeToString())
        out = PACKAGE / "src"
        protoc(f"--descriptor_set_in={compiled}", f"--python_out={out}", f"--pyi_out={out}", *map(moved, sources))


if __name__ == "__main__":
    main()
