"""The PostgreSQL tables that the examples share."""
import os
from typing import Any

import psycopg

from shop import Payment

Database = psycopg.Connection[tuple[Any, ...]]


def connect() -> Database:
    """Outside `with db.transaction()`, each statement commits by itself."""
    return psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)


def create_tables(*tables: str) -> None:
    with connect() as db:
        for table in ("processed (id text PRIMARY KEY)", "accounts (id text PRIMARY KEY, balance bigint)", *tables):
            db.execute("CREATE TABLE IF NOT EXISTS " + table)


def record(db: Database, payment: Payment) -> bool:
    """Inserts the payment's ID into the deduplication table. Returns False if it is there already."""
    return db.execute("INSERT INTO processed VALUES (%s) ON CONFLICT DO NOTHING", [payment.id]).rowcount == 1


def debit(db: Database, payment: Payment) -> None:
    db.execute("INSERT INTO accounts VALUES (%s, %s) ON CONFLICT (id)"
               " DO UPDATE SET balance = accounts.balance + excluded.balance", [payment.customer, -payment.amount])
