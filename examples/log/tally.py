"""A replicated state machine that counts equal entries. Each member runs a copy, and the chain compares them."""

import collections
import hashlib
import json
import logging
import sys
import time

import quorate

TEMPORARY_REFUSALS = {"BUDGET_EXHAUSTED", "NOT_PREPAID", "TOO_MANY_PENDING"}


class DivergedError(Exception):
    """This copy's state is not the agreed one, so it must stop."""


def is_skipped(index, member, skips):
    return any(skip["first"] <= index <= skip["last"] and skip.get("member", member) == member for skip in skips)


class Tally:
    """Keeps its state in memory, so a restart restores it by reading the log from its first entry.

    The entries are proven. The agreed state and the skips are the node's word, so use a node of your own member.
    """

    def __init__(self, client, log_name):
        self.client = client
        self.log = client.log(log_name)
        self.counts = collections.Counter()
        self.position = quorate.Position(0)
        self.digests = {0: ""}  # by index, from the agreed state on
        self.applied = {}  # the members of the applied entries that can still be skipped, by index
        self.attested = None

    def apply(self, entry):
        """The program's rules. They must accept any entry, and use no clock, randomness or other input."""
        try:
            self.counts[entry.data.decode()] += 1
        except UnicodeDecodeError:
            self.counts[entry.data.hex()] += 1

    def step(self):
        """Applies the new entries, and attests. Returns whether all of them were agreed already."""
        status = self.client.call("log.agreement", {"log": self.log.name})
        skips = status["skips"]
        if any(is_skipped(index, member, skips) for index, member in self.applied.items()):
            raise DivergedError("this copy has applied an entry that is now skipped: restart it")
        while self.position.index < status["newest"]:
            for entry in self.log.read(after=self.position, wait=1).entries:
                self._advance(entry, is_skipped(entry.index, entry.member, skips))

        agreed = status.get("agreed", {"index": 0, "digest": ""})
        diverged = self.digests[agreed["index"]] != agreed["digest"]
        index = agreed["index"] if diverged else status.get("due", agreed["index"])
        if index > 0 and self.attested != (index, len(skips)):
            attestation = {"log": self.log.name, "index": index, "digest": self.digests[index], "skips": len(skips)}
            diverged |= self.client.call("log.attest", attestation)["outcome"] == "diverged"
            self.attested = (index, len(skips))
        if diverged:
            raise DivergedError(f"this copy differs from the agreed state after entry {index}")
        self.digests = {at: digest for at, digest in self.digests.items() if at >= agreed["index"]}
        self.applied = {at: member for at, member in self.applied.items() if at > agreed["index"]}
        return self.position.index == agreed["index"]

    def _advance(self, entry, skipped):
        if not skipped:
            self.apply(entry)
            self.applied[entry.index] = entry.member
        state = json.dumps([self.digests[self.position.index], skipped, self.counts], sort_keys=True)
        self.position = entry.position
        self.digests[entry.index] = hashlib.sha256(state.encode()).hexdigest()


def is_temporary(error):
    """An unknown outcome is too, because a second attestation only replaces the first."""
    if isinstance(error, quorate.RpcError):
        return error.reason in TEMPORARY_REFUSALS
    if isinstance(error, quorate.NoNodeError):
        return False  # No node has ever answered, so the URL is probably wrong.
    return isinstance(error, quorate.UnavailableError | quorate.OutcomeUnknownError)


def main(log_name, genesis_file, url, token_file):
    with quorate.Client(genesis_file, url, token_file=token_file) as client:
        copy, shown = Tally(client, log_name), 0
        while True:
            try:
                settled = copy.step()
                if settled and copy.position.index > shown:
                    shown = copy.position.index
                    print(f"agreed after entry {shown}: {dict(copy.counts)}", flush=True)
                copy.log.read(after=copy.position, limit=1, wait=30 if settled else 0.2)
            except quorate.QuorateError as error:
                if not is_temporary(error):
                    raise
                logging.warning("retrying: %s", error)
                time.sleep(1)


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit("usage: tally.py LOG GENESIS_FILE URL TOKEN_FILE")
    try:
        main(*sys.argv[1:])
    except (DivergedError, quorate.QuorateError, OSError, ValueError) as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        pass
