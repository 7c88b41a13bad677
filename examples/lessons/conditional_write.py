"""Stores a subscription's plan unless the stored version is newer.

    ackboard try --webhook /webhook --jobs 1 --database $DB --payload '{"id": "{id}", "plan": "pro", "version": 2}'
        --older '{"id": "{id}", "plan": "basic", "version": 1}' -- python3 conditional_write.py
"""
from typing import Any

from database import connect, create_tables
from shop import serve_events


def handle(event: dict[str, Any]) -> None:
    with connect() as db:
        # A debit still needs a transaction.
        db.execute(
            "INSERT INTO subscriptions AS s VALUES"
            " (%(id)s, %(plan)s, %(version)s)"
            " ON CONFLICT (id) DO UPDATE"
            " SET plan = excluded.plan,"
            "     version = excluded.version"
            " WHERE s.version < %(version)s", event)


create_tables("subscriptions (id text PRIMARY KEY, plan text, version bigint)")
serve_events(handle)
