"""Appends to a log of Quorate, follows and attests it. Needs only Python's standard library, and trusts the node."""

import http.client
import json
import logging
import time
import urllib.error
import urllib.request

TEMPORARY_ERRORS = {-32002, -32005, -32012}  # NOT_FINAL_IN_TIME, OVERLOADED, STALE
TEMPORARY_REFUSALS = {
    "MEMPOOL_FULL", "TOO_MANY_PENDING", "BUDGET_EXHAUSTED", "OVERLOADED", "STOPPED", "WINDOW_FULL", "NOT_PREPAID"
}
MAX_WAIT_SECONDS = 30


class LogError(Exception):
    """A failure that a retry would not cure."""


class Log:
    def __init__(self, name, url, token_file):
        self.name = name
        self.url = url
        with open(token_file, encoding="ascii") as file:
            self.headers = {"Authorization": "Bearer " + file.readline().strip(), "Content-Type": "application/json"}

    def append(self, data, entry_id, if_index=None):
        """Returns the entry's index, or None if that would not have been if_index. The id makes retries safe."""
        result = self._call("log.append", {"data": data, "id": entry_id, "ifIndex": if_index})
        if result["outcome"] == "conflict":
            raise LogError(f"entry {result['conflictIndex']} has the id {entry_id} with other data")
        return result.get("index")

    def read(self, start=None, wait_seconds=0):
        """Returns one page from an index on, by default from the oldest. Waits if there is no such entry yet."""
        return self._call("log.read", {"from": start, "waitMillis": int(1000 * min(wait_seconds, MAX_WAIT_SECONDS))})

    def follow(self, start=None):
        """Yields every entry once and in order, and never ends."""
        while True:
            page = self.read(start, MAX_WAIT_SECONDS)
            yield from page["entries"]
            start = page["next"]

    def agreement(self):
        """Returns the agreed state of an attested log, the index that is due, and the skips."""
        return self._call("log.agreement", {})

    def attest(self, index, digest, skips):
        """States the digest of the state after an entry. Returns "pending", "agreed" or "diverged"."""
        return self._call("log.attest", {"index": index, "digest": digest, "skips": skips})["outcome"]

    def _call(self, method, params):
        """Retries for as long as the node is unreachable or busy."""
        call = {"jsonrpc": "2.0", "id": 1, "method": method, "params": {"log": self.name, **params}}
        request = urllib.request.Request(self.url, json.dumps(call).encode(), self.headers)
        while True:
            try:
                with urllib.request.urlopen(request, timeout=MAX_WAIT_SECONDS + 10) as response:
                    answer = json.load(response)
                if "result" in answer:
                    return answer["result"]
                error = answer["error"]
                problem = error["message"]
                temporary = error["code"] in TEMPORARY_ERRORS or error.get("data", {}).get("code") in TEMPORARY_REFUSALS
            except urllib.error.HTTPError as refusal:
                problem = f"{refusal}: {refusal.read().decode(errors='replace').strip()}"
                temporary = refusal.code >= 500
            except (OSError, http.client.HTTPException) as failure:
                problem, temporary = failure, True
            if not temporary:
                raise LogError(problem)
            logging.warning("retrying %s at %s: %s", method, self.url, problem)
            time.sleep(1)
