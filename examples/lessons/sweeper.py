"""Stores each payment before it works on it. A sweeper finishes those that have no order after a grace period.

    ackboard try --webhook /webhook --jobs 1 --database $DB --env GRACE=0.5 -- python3 sweeper.py
"""
import contextlib
import os
import threading
import time
from datetime import timedelta

import psycopg

from database import Database, connect, create_tables
from keyed_charge import charge
from shop import Payment, serve

GRACE = timedelta(seconds=float(os.environ.get("GRACE", "30")))


def finish(db: Database, payment: Payment) -> None:
    with contextlib.suppress(OSError):  # the sweeper tries again
        charge(payment)
        db.execute("INSERT INTO orders VALUES (%s, 'paid') ON CONFLICT DO NOTHING", [payment.id])


def handle(payment: Payment) -> None:
    with connect() as db:
        db.execute("INSERT INTO payments VALUES (%s, %s, %s) ON CONFLICT DO NOTHING",
                   [payment.id, payment.customer, payment.amount])
        finish(db, payment)


def sweep(db: Database) -> None:
    stuck = db.execute(
        "SELECT id, customer, amount"
        " FROM payments p"
        " WHERE created < now() - %s"
        " AND NOT EXISTS (SELECT FROM orders"
        "  WHERE payment_id = p.id)", [GRACE])
    for row in stuck.fetchall():
        finish(db, Payment(*row))  # idempotent


def keep_sweeping() -> None:
    while True:
        with contextlib.suppress(psycopg.Error), connect() as db:
            while True:
                sweep(db)
                time.sleep(GRACE.total_seconds() / 2)
        time.sleep(GRACE.total_seconds() / 2)


create_tables("payments (id text PRIMARY KEY, customer text, amount bigint, created timestamptz DEFAULT now())",
              "orders (payment_id text PRIMARY KEY, status text)")
threading.Thread(target=keep_sweeping, daemon=True).start()
serve(handle)
