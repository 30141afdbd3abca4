"""Passes rows through a log with examples/log/outbox.py.

The arguments are the name of a scenario, and those of the example from the log on.
"""

import glob
import os
import shutil
import subprocess
import sys
import tempfile
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import psycopg

WRITERS, ROWS = 4, 500
SERVER = max(glob.glob("/usr/lib/postgresql/*/bin"))
# PostgreSQL refuses to run as root.
USER = "postgres" if os.geteuid() == 0 else None


def until(what, holds):
    deadline = time.monotonic() + 180
    while not holds():
        assert time.monotonic() < deadline, f"timed out while waiting for {what}"
        for program in programs:
            program.supervise()
        time.sleep(0.02)


def server(*words):
    subprocess.run([f"{SERVER}/{words[0]}", "-D", home, *words[1:]], user=USER, cwd=home, check=True, stdout=sys.stderr)


def sql(database, statement, *values):
    with psycopg.connect(host=home, user="test", dbname=database, autocommit=True) as connection:
        cursor = connection.execute(statement, values or None)
        return cursor.fetchall() if cursor.description else None


def count(database, table):
    return sql(database, f"SELECT count(*) FROM {table}")[0][0]


class Program:
    def __init__(self, task, database):
        self.command = [sys.executable, "outbox.py", task, f"host={home} user=test dbname={database}", *sys.argv[2:]]
        self.restarts = 0
        self.process = subprocess.Popen(self.command)

    def supervise(self):
        if self.process.poll() is not None:
            self.restarts += 1
            self.process = subprocess.Popen(self.command)

    def kill(self):
        self.process.kill()
        self.process.wait()


def insert(writer, numbers):
    with psycopg.connect(host=home, user="test", dbname="shop", autocommit=True) as connection:
        for number in numbers:
            connection.execute("INSERT INTO outbox (payload) VALUES (%s)", [f"{writer} {number}"])


def insert_concurrently(first, end):
    with ThreadPoolExecutor(WRITERS) as pool:
        list(pool.map(insert, range(WRITERS), [range(first, end)] * WRITERS))


def kill_at_the_worst_moment(victims, database, table, change, rows):
    """Kills programs after they have appended or inserted, and before they have recorded that."""
    sql(database, "CREATE FUNCTION hold() RETURNS trigger AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END' LANGUAGE plpgsql")
    sql(database, f"CREATE TRIGGER hold AFTER {change} ON {table} FOR EACH ROW EXECUTE FUNCTION hold()")
    with psycopg.connect(host=home, user="test", dbname=database, autocommit=True) as holder:
        holder.execute("SELECT pg_advisory_lock(1)")
        insert_concurrently(*rows)
        until(f"the {change}", lambda: count(database, "pg_locks WHERE locktype = 'advisory' AND NOT granted"))
        for program in victims:
            program.kill()


def kills():
    """Kills the programs and their database. The caller kills the node meanwhile."""
    # A row whose number is the lowest, and which is committed last.
    with psycopg.connect(host=home, user="test", dbname="shop") as late:
        late.execute("INSERT INTO outbox (payload) VALUES ('late 0')")
        insert_concurrently(0, 50)
        until("the first rows", lambda: count("depot", "inbox") == WRITERS * 50)

    kill_at_the_worst_moment(programs[:2], "shop", "outbox", "DELETE", (50, 150))
    kill_at_the_worst_moment(programs[2:], "depot", "positions", "UPDATE", (150, 250))
    for round, first in enumerate(range(250, ROWS, 50)):
        insert_concurrently(first, first + 50)
        until("a part of the rows", lambda: count("depot", "inbox") > WRITERS * first)
        if round == 2:
            server(*start, "--mode=immediate", "restart")
        else:
            programs[round % 3].kill()
    until("an empty outbox", lambda: count("shop", "outbox") == 0)
    insert("last", [0])
    until("the last row", lambda: count("depot", "inbox WHERE payload = 'last 0'"))

    arrived = {}
    for (payload,) in sql("depot", "SELECT payload FROM inbox ORDER BY number"):
        writer, number = payload.decode().split()
        arrived.setdefault(writer, []).append(int(number))
    assert arrived == {"late": [0], "last": [0], **{str(writer): list(range(ROWS)) for writer in range(WRITERS)}}, arrived
    print(sum(map(len, arrived.values())), "rows have arrived once")


def obstacles():
    """The log is trimmed up to its entry "oldest", and the budget is smaller than the backlog."""
    shared_id, other_id = uuid.uuid4(), uuid.uuid4()
    rows = [(shared_id, "first"), (shared_id, "first"), (shared_id, "second"), (other_id, "third")]
    sql("shop", "INSERT INTO outbox (id, payload) SELECT * FROM unnest(%s::uuid[], %s::text[])", *map(list, zip(*rows)))
    until("the rows with one id", lambda: count("shop", "outbox") == 0)
    sql("shop", "INSERT INTO outbox (id, payload) VALUES (%s, 'fourth')", other_id)
    sql("shop", r"INSERT INTO outbox (payload) VALUES ('C:\\new\101 \n é')")
    try:
        sql("shop", "INSERT INTO outbox (payload) VALUES (%s)", b"bytes")
        raise AssertionError("bytes have become text")
    except psycopg.errors.CheckViolation:
        pass
    sql("shop", "INSERT INTO outbox (payload) SELECT rpad(n::text, 500) FROM generate_series(1, 600) n")

    expected = ["oldest", "first", "third", r"C:\\new\101 \n é", *(str(n).ljust(500) for n in range(1, 601))]
    until("the backlog", lambda: count("depot", "inbox") >= len(expected))
    assert [payload.decode() for (payload,) in sql("depot", "SELECT payload FROM inbox ORDER BY number")] == expected
    assert sql("shop", "SELECT payload FROM conflicts ORDER BY number") == [("second",), ("fourth",)]
    assert not any(program.restarts for program in programs)
    print("no obstacle has stopped the rows")


with ExitStack() as cleanup:
    home, programs = tempfile.mkdtemp(), []
    cleanup.callback(shutil.rmtree, home)
    if USER:
        shutil.chown(home, USER)
    server("initdb", "--username=test", "--auth=trust", "--no-sync")
    start = ("pg_ctl", "--wait", "--log=log", f"--options=-k {home} -c listen_addresses=")
    server(*start, "start")
    cleanup.callback(server, "pg_ctl", "--mode=immediate", "stop")
    for name in ("shop", "depot"):
        sql("postgres", f"CREATE DATABASE {name}")
        sql(name, open("outbox.sql").read())
    programs += [Program("drain", "shop"), Program("drain", "shop"), Program("follow", "depot")]
    for each in programs:
        cleanup.callback(each.kill)
    {"kills": kills, "obstacles": obstacles}[sys.argv[1]]()
