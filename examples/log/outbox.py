"""Moves rows from a PostgreSQL table into a log, or entries of a log into a table. See docs/build/recipes.md."""

import argparse
import logging
import time

import psycopg
import quorate


def drain(database, log):
    """Appends the rows of the outbox in their order, and deletes them."""
    while True:
        with database.transaction():
            # The lock makes a second copy of this program wait, so that it cannot overtake this one.
            rows = database.execute("SELECT number, id, payload FROM outbox ORDER BY number LIMIT 1000 FOR UPDATE").fetchall()
            try:
                outcomes = log.append_all(((str(id), payload) for _, id, payload in rows), if_exists=True)
            except quorate.IncompleteAppendError as error:
                if not isinstance(error.cause, quorate.UnavailableError | quorate.OutcomeUnknownError):
                    raise
                logging.warning("trying again: %s", error)
                outcomes = error.outcomes
            # After a crash at this point, the rows are sent again, and their ids prevent duplicates.
            done = [row[0] for row, outcome in zip(rows, outcomes) if outcome.index]
            database.execute("DELETE FROM outbox WHERE number = ANY(%s::bigint[])", [done])
        if not done:
            time.sleep(0.2)


def follow(database, log):
    """Inserts each entry into the inbox, in one transaction with the position after it."""
    database.execute("INSERT INTO positions VALUES (%s, '0') ON CONFLICT DO NOTHING", [log.name])
    (saved,) = database.execute("SELECT position FROM positions WHERE log = %s", [log.name]).fetchone()
    for entry in log.follow(after=saved):
        with database.transaction():
            database.execute("INSERT INTO inbox (member, payload) VALUES (%s, %s)", [entry.member, entry.data])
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
