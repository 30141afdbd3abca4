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
