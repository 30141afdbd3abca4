"""Elects a leader by conditional appends. docs/build/logs.md says what this guarantees, and what it does not."""

import re
import sys
import time
import uuid

from quorate_log import Log

CLAIM = re.compile(r"(.+) leads in term ([0-9]{1,19})")


def campaign(log, name, timeout_seconds=6):
    """Yields (term, leader, whether that is this process) for each new term that it finds at the end of the log.

    A leader renews its claim only while the caller waits for the next item, so do the work in another thread.
    """
    position = leader = term = own_term = reported_term = None
    deadline = time.monotonic()
    while True:
        page = log.read(position, max(0, deadline - time.monotonic()))
        position = page["next"]
        for entry in page["entries"]:
            if claim := CLAIM.fullmatch(entry.get("data", "")):
                leader, term = claim[1], int(claim[2])
                deadline = time.monotonic() + (timeout_seconds / 3 if term == own_term else timeout_seconds)
        if position <= page["newest"]:
            continue
        leading = own_term is not None and own_term == term
        if term != reported_term:
            reported_term = term
            yield term, leader, leading
        elif time.monotonic() >= deadline:
            # A term is the index of its first claim, so it is unique and greater than all earlier terms.
            claimed = term if leading else position
            # This succeeds only if nothing was appended since the read, so a deposed leader cannot renew its claim.
            if log.append(f"{name} leads in term {claimed}", str(uuid.uuid4()), if_index=position):
                own_term = claimed


def main(name, log_name, url, token_file):
    for term, leader, leading in campaign(Log(log_name, url, token_file), name):
        print(f"term {term}: " + ("I lead" if leading else f"{leader!r} leads"), flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit("usage: elect.py CANDIDATE LOG URL TOKEN_FILE")
    try:
        main(*sys.argv[1:])
    except KeyboardInterrupt:
        pass
