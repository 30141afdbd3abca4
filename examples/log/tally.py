"""A replicated state machine that counts equal entries. Each member runs a copy, and the chain compares them."""

import collections
import hashlib
import json
import sys

from quorate_log import Log, LogError


def is_skipped(index, member, skips):
    return any(skip["first"] <= index <= skip["last"] and skip.get("member", member) == member for skip in skips)


class Tally:
    """Keeps its state in memory, so a restart restores it by reading the log from its first entry."""

    def __init__(self, log):
        self.log = log
        self.counts = collections.Counter()
        self.index = 0
        self.digests = {0: ""}  # by index, from the agreed state on
        self.applied = {}  # the members of the applied entries that can still be skipped, by index
        self.attested = None

    def apply(self, entry):
        """The program's rules. They must accept any entry, and use no clock, randomness or other input."""
        self.counts[entry.get("data", entry["dataHex"])] += 1

    def step(self):
        """Applies the new entries, and attests. Returns whether all of them were agreed already."""
        status = self.log.agreement()
        skips = status["skips"]
        if any(is_skipped(index, member, skips) for index, member in self.applied.items()):
            raise LogError("this copy has applied an entry that is now skipped: restart it")
        while self.index < status["newest"]:
            for entry in self.log.read(self.index + 1)["entries"]:
                self._advance(entry, is_skipped(entry["index"], entry["member"], skips))

        agreed = status.get("agreed", {"index": 0, "digest": ""})
        diverged = self.digests[agreed["index"]] != agreed["digest"]
        index = agreed["index"] if diverged else status.get("due", agreed["index"])
        if index > 0 and self.attested != (index, len(skips)):
            diverged |= self.log.attest(index, self.digests[index], len(skips)) == "diverged"
            self.attested = (index, len(skips))
        if diverged:
            raise LogError(f"this copy differs from the agreed state after entry {index}")
        self.digests = {at: digest for at, digest in self.digests.items() if at >= agreed["index"]}
        self.applied = {at: member for at, member in self.applied.items() if at > agreed["index"]}
        return self.index == agreed["index"]

    def _advance(self, entry, skipped):
        if not skipped:
            self.apply(entry)
            self.applied[entry["index"]] = entry["member"]
        state = json.dumps([self.digests[self.index], skipped, self.counts], sort_keys=True)
        self.index = entry["index"]
        self.digests[self.index] = hashlib.sha256(state.encode()).hexdigest()


def main(log_name, url, token_file):
    copy, shown = Tally(Log(log_name, url, token_file)), 0
    while True:
        settled = copy.step()
        if settled and copy.index > shown:
            shown = copy.index
            print(f"agreed after entry {shown}: {dict(copy.counts)}", flush=True)
        copy.log.read(copy.index + 1, 30 if settled else 0.2)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit("usage: tally.py LOG URL TOKEN_FILE")
    try:
        main(*sys.argv[1:])
    except LogError as error:
        sys.exit(str(error))
    except KeyboardInterrupt:
        pass
