"""Tests examples/log. ReceiptsTest runs this after docs/build/logs.md, with that page's tokens."""

import os
import subprocess
import sys
import threading
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from elect import campaign
from quorate_log import Log, LogError
from tally import Tally

ALICE = (os.environ["ALICE"], "alice.token")
BOB = (os.environ["BOB"], "bob.token")


class RacingLog(Log):
    """Holds its first append until the rival has also read the log and decided to append."""

    barrier = threading.Barrier(2)
    raced = False

    def append(self, *args, **options):
        if not self.raced:
            self.raced = True
            self.barrier.wait(120)
        return super().append(*args, **options)


class LogExampleTest(unittest.TestCase):
    def test_a_new_copy_replays_the_log_and_prints_the_agreed_state(self):
        command = [sys.executable, "tally.py", "@tally", ALICE[0], "alice-tally.token"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            try:
                self.assertEqual(process.stdout.readline(), "agreed after entry 1: {'Apples': 1}\n")
            finally:
                process.kill()

    def test_a_skip_stops_the_copy_that_has_applied_the_entry_and_a_new_copy_leaves_it_out(self):
        log = mock.Mock()
        entries = [{"index": at, "member": name, "dataHex": name} for at, name in enumerate(("aa", "bb"), 1)]
        log.read.return_value = {"entries": entries}
        log.agreement.return_value = status = {"newest": 2, "due": 2, "skips": []}
        old, new = Tally(log), Tally(log)
        old.step()

        status["skips"].append({"first": 1, "last": 2, "member": "aa"})

        self.assertRaisesRegex(LogError, "now skipped", old.step)
        new.step()
        self.assertEqual(new.counts, {"bb": 1})
        log.attest.assert_called_with(2, new.digests[2], 1)

    def test_one_of_two_racing_candidates_leads_and_the_other_succeeds_it(self):
        a = campaign(RacingLog("@shared", *ALICE), "a", 1)
        b = campaign(RacingLog("@shared", *BOB), "b", 1)
        with ThreadPoolExecutor() as pool:
            seen = list(pool.map(next, (a, b)))
        term, name, _ = seen[0]
        self.assertEqual(seen, [(term, name, name == "a"), (term, name, name == "b")])

        # The leader is paused for as long as nobody asks it for the next item.
        leader, rival, successor = (a, b, "b") if name == "a" else (b, a, "a")
        self.assertEqual(next(rival), (term + 1, successor, True))
        self.assertEqual(next(leader), (term + 1, successor, False))

    def test_the_program_leads_and_renews_its_claim_in_the_same_term(self):
        command = [sys.executable, "elect.py", "a", "shop-leader", *ALICE]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
            try:
                self.assertEqual(process.stdout.readline(), "term 1: I lead\n")
                self.assertEqual(next(Log("shop-leader", *ALICE).follow(2))["data"], "a leads in term 1")
            finally:
                process.kill()

    def test_an_append_whose_answer_is_lost_is_in_the_log_once(self):
        def lose_answer(request, timeout):
            patch.stop()
            urllib.request.urlopen(request, timeout=timeout).close()
            raise ConnectionResetError()

        log = Log("shop-retries", *ALICE)
        patch = mock.patch("urllib.request.urlopen", lose_answer)
        patch.start()
        with self.assertLogs():
            self.assertEqual(log.append("paid", "payment-1"), 1)
        self.assertEqual(log.read()["newest"], 1)
        with self.assertRaisesRegex(LogError, "with other data"):
            log.append("refunded", "payment-1")

    def test_a_refusal_is_not_retried(self):
        with self.assertRaisesRegex(LogError, "may not write"):
            Log("payroll", *ALICE).append("raise", "raise-1")


if __name__ == "__main__":
    unittest.main()
