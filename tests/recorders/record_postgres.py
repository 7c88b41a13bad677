"""Records how concurrent transactions change a balance in a real PostgreSQL.

Needs Debian's postgresql, and psycopg2. The script starts its own server on a Unix socket.

    python3 tests/recorders/record_postgres.py > tests/data/real-postgres.json
"""
import json
import os
import shutil
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Iterator, Optional

import psycopg2

FAILURES = {"40001": "serialization_failures", "40P01": "deadlocks"}
READ_THEN_WRITE = ("read a", "write a")
LOCK_THEN_WRITE = ("lock a", "write a")


@dataclass(frozen=True)
class Setup:
    """Each client runs its statements in one transaction, and runs them again after a failure.

    A statement is a verb of `Recording.execute` and a row. A client pauses after each statement.
    """

    statements: tuple[str, ...]
    second_statements: Optional[tuple[str, ...]] = None  # if the second client's differ
    isolation: str = "read_committed"
    clients: int = 2
    apart_ms: int = 200
    pause_ms: int = 600
    retry_after_ms: int = 3000
    first_rolls_back: bool = False  # once, instead of its commit
    opening: int = 100
    amount: int = -60


CASES = {
    "lost_update.overlap": Setup(READ_THEN_WRITE),
    "lost_update.read_behind_update": Setup(READ_THEN_WRITE, apart_ms=900),
    "lost_update.serial": Setup(READ_THEN_WRITE, apart_ms=1500),
    "lost_update.three": Setup(READ_THEN_WRITE, clients=3),
    "for_update.overlap": Setup(LOCK_THEN_WRITE),
    "for_update.three": Setup(LOCK_THEN_WRITE, clients=3),
    "behind_update.commit": Setup(("add a",), LOCK_THEN_WRITE),
    "behind_update.rollback": Setup(("add a",), LOCK_THEN_WRITE, first_rolls_back=True),
    "atomic.overlap": Setup(("add a",)),
    "atomic.rollback": Setup(("add a",), first_rolls_back=True),
    "overdraft.check_then_add": Setup(("read a", "add_if_enough a")),
    "overdraft.for_update": Setup(("lock a", "add_if_enough a")),
    "overdraft.serializable": Setup(("read a", "add_if_enough a"), isolation="serializable"),
    "serializable.atomic": Setup(("add a",), isolation="serializable"),
    "serializable.for_update": Setup(LOCK_THEN_WRITE, isolation="serializable"),
    "serializable.lock_without_write": Setup(("lock a", "add_if_enough a"), isolation="serializable", opening=50),
    "serializable.read_then_write": Setup(READ_THEN_WRITE, isolation="serializable"),
    "serializable.rollback": Setup(READ_THEN_WRITE, isolation="serializable", first_rolls_back=True),
    "serializable.serial": Setup(READ_THEN_WRITE, isolation="serializable", apart_ms=1500),
    "serializable.snapshot": Setup(("read a", "read a", "add_if_enough a"), isolation="serializable", apart_ms=1500),
    "serializable.three": Setup(READ_THEN_WRITE, isolation="serializable", clients=3),
    "unless.read_committed": Setup(("insert_if_absent a",)),
    "unless.serial": Setup(("insert_if_absent a",), apart_ms=900),
    "unless.serializable": Setup(("insert_if_absent a",), isolation="serializable"),
    "deadlock.opposite_order": Setup(("lock a", "lock b", "add a", "add b"), ("lock b", "lock a", "add a", "add b")),
    "deadlock.same_order": Setup(("lock a", "lock b", "add a", "add b")),
}


@contextmanager
def server() -> Iterator[str]:
    """Yields the folder of the server's socket. PostgreSQL does not run as root."""
    pg_ctl = max(Path("/usr/lib/postgresql").glob("*/bin/pg_ctl"))
    user = "postgres" if os.geteuid() == 0 else None
    with tempfile.TemporaryDirectory() as folder:
        def control(*arguments: str) -> None:
            subprocess.run([str(pg_ctl), "-D", "data", *arguments], cwd=folder, user=user, check=True,
                           stdout=subprocess.DEVNULL)

        if user:
            shutil.chown(folder, user)
        control("initdb", "-o", "--username postgres --auth trust --no-sync")
        control("start", "-l", "log", "-o", f"-c listen_addresses= -c fsync=off -k {folder}")
        try:
            yield folder
        finally:
            control("stop")


class Recording:
    def __init__(self, setup: Setup, folder: str) -> None:
        self.setup = setup
        self.folder = folder
        self.events: list[str] = []
        self.failed_clients: list[int] = []

    @contextmanager
    def session(self) -> Iterator[Any]:
        with closing(psycopg2.connect(host=self.folder, user="postgres", dbname="postgres")) as connection:
            connection.autocommit = True
            yield connection.cursor()

    def execute(self, cursor: Any, statement: str, seen: dict[str, int]) -> None:
        verb, row = statement.split()
        amount = self.setup.amount
        if verb in ("read", "lock"):
            cursor.execute("SELECT total FROM totals WHERE name = %s" + " FOR UPDATE" * (verb == "lock"), [row])
            seen[row] = cursor.fetchone()[0]
        elif verb == "write":
            cursor.execute("UPDATE totals SET total = %s WHERE name = %s", [seen[row] + amount, row])
        elif verb == "add" or (verb == "add_if_enough" and seen[row] + amount >= 0):
            cursor.execute("UPDATE totals SET total = total + %s WHERE name = %s", [amount, row])
        elif verb == "insert_if_absent":
            cursor.execute("SELECT 1 FROM orders WHERE name = %s", [row])
            if cursor.rowcount == 0:
                cursor.execute("INSERT INTO orders VALUES (%s)", [row])

    def attempt(self, cursor: Any, client: int, commits: bool) -> bool:
        setup = self.setup
        seen: dict[str, int] = {}
        self.events.append("attempts")
        try:
            cursor.execute("BEGIN ISOLATION LEVEL " + setup.isolation.replace("_", " "))
            for statement in setup.second_statements if client == 2 and setup.second_statements else setup.statements:
                self.execute(cursor, statement, seen)
                time.sleep(setup.pause_ms / 1000)
            cursor.execute("COMMIT" if commits else "ROLLBACK")
            return commits
        except psycopg2.extensions.TransactionRollbackError as error:
            self.events.append(FAILURES[str(error.pgcode)])
            self.failed_clients.append(client)
            cursor.execute("ROLLBACK")
            return False

    def run_client(self, client: int) -> None:
        with self.session() as cursor:
            time.sleep((client - 1) * self.setup.apart_ms / 1000)
            commits = client > 1 or not self.setup.first_rolls_back
            while not self.attempt(cursor, client, commits):
                commits = True
                time.sleep(self.setup.retry_after_ms / 1000)

    def run(self) -> dict[str, object]:
        with self.session() as cursor, ThreadPoolExecutor(self.setup.clients) as pool:
            cursor.execute("DROP TABLE IF EXISTS totals, orders; CREATE TABLE orders (name text);"
                           "CREATE TABLE totals (name text PRIMARY KEY, total int);"
                           "INSERT INTO totals VALUES ('a', %s), ('b', %s)", [self.setup.opening] * 2)
            list(pool.map(self.run_client, range(1, self.setup.clients + 1)))
            cursor.execute("SELECT total, (SELECT count(*) FROM orders), version() FROM totals WHERE name = 'a'")
            balance, rows, version = cursor.fetchone()
        observed = {"balance": balance, "rows": rows, "failed_clients": sorted(set(self.failed_clients)),
                    **{event: self.events.count(event) for event in ("attempts", *FAILURES.values())}}
        return {"system": " ".join(version.split()[:2]), "setup": asdict(self.setup), "observed": observed}


def main() -> None:
    with server() as folder:
        rows = [json.dumps({"id": f"PG.{name}", **Recording(setup, folder).run()}) for name, setup in CASES.items()]
    print("[\n" + ",\n".join(rows) + "\n]")


if __name__ == "__main__":
    main()
