"""Moves rows from a PostgreSQL table into a log, or entries of a log into a table. See docs/build/recipes.md."""

import argparse
import logging
import time

import psycopg
import quorate

TEMPORARY_REFUSALS = {"BUDGET_EXHAUSTED", "EXPIRED", "TOO_MANY_PENDING", "WINDOW_FULL"}
NOTHING_READ = "0"


def drain(database, log):
    """Appends the rows of the outbox in their order, and deletes them."""
    while True:
        with database.transaction():
            # The lock makes a second copy of this program wait, so that it cannot overtake this one.
            rows = database.execute("SELECT number, id, payload FROM outbox ORDER BY number LIMIT 1000 FOR UPDATE").fetchall()
            outcomes, failure = append(log, rows)
            # After a crash at this point, the rows are sent again, and their ids prevent duplicates.
            conflicts = [row[0] for row, outcome in zip(rows, outcomes) if outcome.status == "conflict"]
            for number in conflicts:
                logging.error("row %s has the id of another payload, and moves to the table conflicts", number)
                database.execute("INSERT INTO conflicts SELECT * FROM outbox WHERE number = %s", [number])
            done = conflicts + [row[0] for row, outcome in zip(rows, outcomes) if outcome.index]
            database.execute("DELETE FROM outbox WHERE number = ANY(%s::bigint[])", [done])
        # Only now, so that no failure undoes the progress before it.
        if failure and not conflicts:
            wait_or_raise(failure)
        elif not rows:
            time.sleep(0.2)


def append(log, rows):
    """Returns the outcomes of the first rows, and the failure that has stopped them, if any."""
    entries = {}
    for _, id, payload in rows:
        if str(id) in entries:
            break  # A call takes each id once. The next call finds that this row is a repetition, or a conflict.
        entries[str(id)] = payload
    try:
        return log.append_all(entries.items(), if_exists=True), None
    except quorate.IncompleteAppendError as error:
        return error.outcomes, error.cause


def wait_or_raise(failure):
    seconds = 1
    if isinstance(failure, quorate.RpcError) and failure.reason in TEMPORARY_REFUSALS:
        # At most a minute, since the members may raise the budget meanwhile.
        seconds = min(failure.data.get("retryAfterMillis", 1000) / 1000, 60)
    elif isinstance(failure, quorate.NoNodeError):
        raise failure  # No node has ever answered, so a URL is probably wrong.
    elif not isinstance(failure, quorate.UnavailableError | quorate.OutcomeUnknownError):
        raise failure
    logging.warning("trying again: %s", failure)
    time.sleep(seconds)


def follow(database, log):
    """Inserts each entry into the inbox, in one transaction with the position after it. A new reader begins at the oldest."""
    database.execute("INSERT INTO positions VALUES (%s, %s) ON CONFLICT DO NOTHING", [log.name, NOTHING_READ])
    (saved,) = database.execute("SELECT position FROM positions WHERE log = %s", [log.name]).fetchone()
    for entry in log.follow(after=None if saved == NOTHING_READ else saved):
        if saved == NOTHING_READ and entry.index > 1:
            logging.warning("beginning at entry %s, because the earlier ones were trimmed", entry.index)
        with database.transaction():
            if entry.readable:
                database.execute("INSERT INTO inbox (member, payload) VALUES (%s, %s)", [entry.member, entry.data])
            else:
                logging.error("skipping entry %s, which %s has not encrypted properly", entry.index, entry.member)
            moved = database.execute(
                "UPDATE positions SET position = %s WHERE log = %s AND position = %s", [str(entry.position), log.name, saved]
            )
            if moved.rowcount != 1:
                raise SystemExit("another copy of this program has handled the entry: run only one")
        saved = str(entry.position)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("task", choices=["drain", "follow"])
    parser.add_argument("database", help="a connection string, such as dbname=shop")
    parser.add_argument("log", help="the log's full name")
    parser.add_argument("genesis", help="the genesis file")
    parser.add_argument("urls", nargs="+", help="nodes that all belong to one member")
    parser.add_argument("--token-file")
    parser.add_argument("--ca-file")
    options = parser.parse_args()
    with (
        quorate.Client(options.genesis, options.urls, token_file=options.token_file, ca_file=options.ca_file) as client,
        psycopg.connect(options.database, autocommit=True) as database,
    ):
        {"drain": drain, "follow": follow}[options.task](database, client.log(options.log))


if __name__ == "__main__":
    main()
