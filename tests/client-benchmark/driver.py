"""The benchmark's driver for Python. README.md describes its arguments."""

import sys
import time
from itertools import islice

import quorate

action, genesis, source, name = sys.argv[1:5]
count, size = map(int, sys.argv[5:])
seen = 0


def see(index: int | None, entry_id: str | None, length: int) -> None:
    global seen
    seen += 1
    if (index, length) != (seen, size) or not (entry_id or "").endswith(f"-{seen}"):
        sys.exit(f"entry {seen} has the index {index}, the id {entry_id} and {length} bytes")


def see_entry(entry: quorate.Entry) -> None:
    see(entry.index, entry.id, len(entry.data))


if action == "verify":
    verifier = quorate.Verifier(genesis)
    began = time.perf_counter()
    with open(source, "rb") as file:
        verifier.verify_export(file, name, see_entry)
else:
    log = quorate.Client(genesis, source).log(name)
    began = time.perf_counter()
    if action == "append":
        data = b"x" * size
        for outcome in log.append_all([data] * count):
            see(outcome.index, outcome.id, size)
    else:
        for entry in islice(log.follow(), count):
            see_entry(entry)
if seen != count:
    sys.exit(f"there were {seen} entries, and not {count}")
print(time.perf_counter() - began)
