"""Commits a message with the debit. A relay sends it later, here to an HTTP service that deduplicates it.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 outbox.py
"""
import contextlib
import threading
import time

import psycopg

from database import connect, create_tables, debit, record
from shop import Payment, post, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        with db.transaction():
            if record(db, payment):
                debit(db, payment)
                db.execute(
                    "INSERT INTO outbox VALUES (%s)",
                    [payment.id])
        # The relay reads the row, publishes it, and
        # only then deletes it.


def relay() -> None:
    while True:
        with contextlib.suppress(OSError, psycopg.Error), connect() as db:
            while True:
                for (order,) in db.execute("SELECT payment_id FROM outbox").fetchall():
                    with contextlib.suppress(OSError):  # the row stays for the next round
                        post("/v1/parcels", {"order": order}, headers={"Idempotency-Key": f"parcel-{order}"})
                        db.execute("DELETE FROM outbox WHERE payment_id = %s", [order])
                time.sleep(0.2)
        time.sleep(0.2)


create_tables("outbox (payment_id text PRIMARY KEY)")
threading.Thread(target=relay, daemon=True).start()
serve(handle)
