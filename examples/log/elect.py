"""Elects a leader by conditional appends. docs/build/recipes.md says what this guarantees, and what it does not."""

import logging
import re
import sys
import time
import uuid

import quorate

CLAIM = re.compile(r"(.+) leads in term ([0-9]{1,19})")


def campaign(log, name, timeout_seconds=6):
    """Yields (term, leader, whether that is this process) for each new term that it finds at the end of the log.

    A leader renews its claim only while the caller waits for the next item, so do the work in another thread.
    """
    position = leader = term = own_term = reported_term = None
    deadline = time.monotonic()
    while True:
        page = patiently(log.read, after=position, wait=max(0, deadline - time.monotonic()))
        position = page.position
        for entry in page.entries:
            if entry.readable and (claim := CLAIM.fullmatch(entry.data.decode(errors="replace"))):
                leader, term = claim[1], int(claim[2])
                deadline = time.monotonic() + (timeout_seconds / 3 if term == own_term else timeout_seconds)
        if position.index < page.newest:
            continue
        leading = own_term is not None and own_term == term
        if term != reported_term:
            reported_term = term
            yield term, leader, leading
        elif time.monotonic() >= deadline:
            # A term is the index of its first claim, so it is unique and greater than all earlier terms.
            index = position.index + 1
            claimed = term if leading else index
            try:
                patiently(log.append, f"{name} leads in term {claimed}", id=uuid.uuid4().hex, if_index=index)
                own_term = claimed
            except quorate.IndexMismatchError:
                pass  # Something was appended since the read, so a deposed leader cannot renew its claim.


def patiently(call, *arguments, **options):
    """Repeats a call for as long as the node is unreachable or busy. The id of an append makes that safe."""
    while True:
        try:
            return call(*arguments, **options)
        except quorate.NoNodeError:
            raise  # No node has ever answered, so the URL is probably wrong.
        except (quorate.UnavailableError, quorate.OutcomeUnknownError) as error:
            logging.warning("retrying: %s", error)
            time.sleep(1)


def main(name, log_name, genesis_file, url, token_file):
    with quorate.Client(genesis_file, url, token_file=token_file) as client:
        for term, leader, leading in campaign(client.log(log_name), name):
            print(f"term {term}: " + ("I lead" if leading else f"{leader!r} leads"), flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 6:
        sys.exit("usage: elect.py CANDIDATE LOG GENESIS_FILE URL TOKEN_FILE")
    try:
        main(*sys.argv[1:])
    except (quorate.QuorateError, OSError, ValueError) as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        pass
