"""Writes and follows a log in the test network, whose nodes fail and restart.

It prints `read INDEX ID` for each proven entry from index 1 on. For each line `ID DATA` of standard input, it appends
DATA and prints `appended INDEX ID`. It exits with 0 at the end of the input, and with 1 on a changed history, a bad
proof or a refused entry.
"""

import argparse
import os
import sys
import threading
import time
import traceback
from collections.abc import Callable
from functools import partial

import quorate

# A node writes a new token when it restarts, so a refused one is temporary too.
TEMPORARY = (quorate.UnavailableError, quorate.OutcomeUnknownError, quorate.AccessError)
TEMPORARY_REFUSALS = {"BUDGET_EXHAUSTED", "EXPIRED", "TOO_MANY_PENDING", "WINDOW_FULL"}
TIMEOUT_SECONDS = 12

output = threading.Lock()


def say(line: str) -> None:
    with output:
        print(line, flush=True)


def pause_or_raise(error: quorate.QuorateError) -> None:
    temporary = isinstance(error, TEMPORARY) or (
        isinstance(error, quorate.RpcError) and error.reason in TEMPORARY_REFUSALS
    )
    if not temporary or isinstance(error.__cause__, quorate.VerificationError | quorate.HistoryChangedError):
        raise error
    print(f"retrying: {error}", file=sys.stderr, flush=True)
    time.sleep(0.25)


def follow(position: quorate.Position | None, log: quorate.Log) -> None:
    while True:
        try:
            for entry in log.follow(after=position):
                say(f"read {entry.index} {entry.id or ''}")
                position = entry.position
        except quorate.QuorateError as error:
            pause_or_raise(error)


def write(log: quorate.Log) -> None:
    for line in sys.stdin:
        entry_id, _, data = line.rstrip("\n").partition(" ")
        while True:
            try:
                say(f"appended {log.append(data, id=entry_id).index} {entry_id}")
                break
            except quorate.QuorateError as error:
                pause_or_raise(error)


def run_and_exit(task: Callable[[quorate.Log], None], log: quorate.Log) -> None:
    """Ends the process from either thread, since the other may be blocked."""
    status = 0
    try:
        task(log)
    except Exception:
        traceback.print_exc()
        status = 1
    with output:
        sys.stderr.flush()
        os._exit(status)


def reading_node(argument: str) -> quorate.Node:
    url, token_file = argument.split(",", 1)
    return quorate.Node(url, token_file=token_file)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--genesis", required=True, metavar="FILE")
    parser.add_argument("--log", required=True)
    parser.add_argument("--write", required=True, metavar="URL")
    parser.add_argument("--token-file", required=True, metavar="FILE")
    parser.add_argument("--read", required=True, action="append", type=reading_node, metavar="URL,TOKEN_FILE")
    parser.add_argument("--ca-file", metavar="FILE")
    parser.add_argument("--oldest", action="store_true", help="follow from the oldest entry, and not from index 1")
    options = parser.parse_args()
    reader = quorate.Client(options.genesis, options.read, ca_file=options.ca_file, timeout=TIMEOUT_SECONDS)
    writer = quorate.Client(
        options.genesis, options.write, token_file=options.token_file, ca_file=options.ca_file, timeout=TIMEOUT_SECONDS
    )
    following = partial(follow, None if options.oldest else quorate.Position(0))
    threading.Thread(target=run_and_exit, args=(following, reader.log(options.log)), daemon=True).start()
    run_and_exit(write, writer.log(options.log))


if __name__ == "__main__":
    main()
