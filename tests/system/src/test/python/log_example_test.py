"""Tests examples/log. BuildPagesTest runs this after logs.md and recipes.md, with their genesis file and tokens."""

import os
import subprocess
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from unittest import mock

from elect import campaign
from quorate import Client, Position, RpcError
from tally import DivergedError, Tally

ALICE = (os.environ["ALICE"], "alice.token")
BOB = (os.environ["BOB"], "bob.token")


class RacingLog:
    """Holds its first append until the rival has also read the log and decided to append."""

    barrier = threading.Barrier(2)
    raced = False

    def __init__(self, log):
        self.log = log
        self.read = log.read

    def append(self, *args, **options):
        if not self.raced:
            self.raced = True
            self.barrier.wait(120)
        return self.log.append(*args, **options)


class LogExampleTest(unittest.TestCase):
    def log(self, name, url, token_file):
        return self.enterContext(Client("genesis.json", url, token_file=token_file)).log(name)

    def test_a_new_copy_replays_the_log_and_prints_the_agreed_state(self):
        command = [sys.executable, "tally.py", "@tally", "genesis.json", ALICE[0], "alice-tally.token"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            try:
                self.assertEqual(process.stdout.readline(), "agreed after entry 1: {'Apples': 1}\n")
            finally:
                process.kill()

    def test_a_skip_stops_the_copy_that_has_applied_the_entry_and_a_new_copy_leaves_it_out(self):
        client = mock.Mock()
        log = client.log.return_value
        log.read.return_value.entries = [
            SimpleNamespace(index=at, position=Position(at), member=name, data=name.encode())
            for at, name in enumerate(("aa", "bb"), 1)
        ]
        status = {"newest": 2, "due": 2, "skips": []}
        client.call.side_effect = lambda method, _: status if method == "log.agreement" else {"outcome": "pending"}
        old, new = Tally(client, "@tally"), Tally(client, "@tally")
        old.step()

        status["skips"].append({"first": 1, "last": 2, "member": "aa"})

        self.assertRaisesRegex(DivergedError, "now skipped", old.step)
        new.step()
        self.assertEqual(new.counts, {"bb": 1})
        client.call.assert_called_with("log.attest", {"log": log.name, "index": 2, "digest": new.digests[2], "skips": 1})

    def test_one_of_two_racing_candidates_leads_and_the_other_succeeds_it(self):
        a = campaign(RacingLog(self.log("@shared", *ALICE)), "a", 1)
        b = campaign(RacingLog(self.log("@shared", *BOB)), "b", 1)
        with ThreadPoolExecutor() as pool:
            seen = list(pool.map(next, (a, b)))
        term, name, _ = seen[0]
        self.assertEqual(seen, [(term, name, name == "a"), (term, name, name == "b")])

        # The leader is paused for as long as nobody asks it for the next item.
        leader, rival, successor = (a, b, "b") if name == "a" else (b, a, "a")
        self.assertEqual(next(rival), (term + 1, successor, True))
        self.assertEqual(next(leader), (term + 1, successor, False))

    def test_the_program_leads_and_renews_its_claim_in_the_same_term(self):
        command = [sys.executable, "elect.py", "a", "alice/shop-leader", "genesis.json", *ALICE]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            try:
                self.assertEqual(process.stdout.readline(), "term 1: I lead\n")
                entries = self.log("alice/shop-leader", *ALICE).follow()
                self.assertEqual([next(entries).data, next(entries).data], [b"a leads in term 1"] * 2)
            finally:
                process.kill()

    def test_a_refusal_is_not_retried(self):
        with self.assertRaisesRegex(RpcError, "may not write"):
            self.log("alice/payroll", *ALICE).append("raise")


if __name__ == "__main__":
    unittest.main()
