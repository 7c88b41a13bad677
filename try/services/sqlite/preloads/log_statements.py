"""Patches sqlite3 for `ackboard try`. A probe logs each statement in the format of statement_log.hpp."""
from __future__ import annotations

import contextlib
import itertools
import json
import os
from typing import Any, Callable

LOG = os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "sqlite-statements.log")
numbers = itertools.count()
# Each listener gets a statement before it runs. With a listener, as for source lines, there is no log.
listeners: list[Callable[[str], None]] = []


def announce(sql: str) -> None:
    for listener in listeners:
        listener(sql)


def log(**record: Any) -> None:
    if listeners:
        return
    with contextlib.suppress(OSError):  # A missing line must not disturb the consumer.
        with open(LOG, "ab", buffering=0) as file:
            file.write(json.dumps(record).encode() + b"\n")


def logging_statement(execute: Callable[..., Any]) -> Callable[..., Any]:
    def run(cursor: Any, sql: str, *rest: Any) -> Any:
        announce(sql)
        values = rest[0] if rest and isinstance(rest[0], (list, tuple)) else ()
        cursor.logged_id, cursor.logged_rows = f"{os.getpid()}-{next(numbers)}", 0
        log(id=cursor.logged_id, sql=str(sql)[:20_000],
            parameters=[str(each)[:100] if isinstance(each, (str, int, float)) else "" for each in values[:100]])
        log()
        try:
            result = execute(cursor, sql, *rest)
        except Exception as error:
            log(id=cursor.logged_id, error=str(error))
            raise
        log(id=cursor.logged_id, rows=cursor.rowcount if cursor.rowcount >= 0 and not cursor.description else None)
        return result

    return run


def count_rows(cursor: Any, rows: int) -> None:
    """A long loop over single rows is logged only at its start and its end."""
    cursor.logged_rows += rows
    if cursor.description and (rows != 1 or cursor.logged_rows <= 10):
        log(id=cursor.logged_id, rows=cursor.logged_rows)


def counting_list(fetch: Callable[..., Any]) -> Callable[..., Any]:
    def read(cursor: Any, *values: Any, **named: Any) -> Any:
        rows = fetch(cursor, *values, **named)
        count_rows(cursor, len(rows))
        return rows

    return read


def counting_row(advance: Callable[[Any], Any]) -> Callable[[Any], Any]:
    def read(cursor: Any) -> Any:
        rows = 0
        try:
            row, rows = advance(cursor), 1
            return row
        finally:
            count_rows(cursor, rows)

    return read


def patch_sqlite(module: Any) -> None:
    """The classes of a C extension cannot be changed, so subclasses take their places."""
    cursor, connection, connect = module.Cursor, module.Connection, module.connect
    statements = ("execute", "executemany", "executescript")
    next_row = counting_row(cursor.__next__)

    def fetchone(self: Any) -> Any:
        with contextlib.suppress(StopIteration):
            return next_row(self)

    def with_new_cursor(name: str) -> Callable[..., Any]:
        return lambda self, *values: getattr(connection.cursor(self, module.Cursor), name)(*values)

    def announcing_commit(name: str) -> Callable[..., Any]:
        def run(self: Any, *values: Any) -> Any:
            announce("commit")
            return getattr(connection, name)(self, *values)

        return run

    def connect_with_log(*values: Any, **named: Any) -> Any:
        if len(values) < 6:
            named.setdefault("factory", module.Connection)
        return connect(*values, **named)

    module.Cursor = type("Cursor", (cursor,), {
        "__module__": "sqlite3", "logged_id": "", "logged_rows": 0, "__next__": next_row, "fetchone": fetchone,
        "fetchmany": counting_list(cursor.fetchmany), "fetchall": counting_list(cursor.fetchall),
        **{name: logging_statement(getattr(cursor, name)) for name in statements}})
    module.Connection = type("Connection", (connection,), {
        "__module__": "sqlite3", "cursor": lambda self, factory=module.Cursor: connection.cursor(self, factory),
        **{name: announcing_commit(name) for name in ("commit", "__exit__")},
        **{name: with_new_cursor(name) for name in statements}})
    module.connect = connect_with_log


PATCHES = {("sqlite3.dbapi2",): patch_sqlite}
