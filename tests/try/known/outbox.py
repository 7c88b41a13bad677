"""An endpoint whose relay claims rows with a lease. With $BUG, each attempt has another idempotency key.

$LEASE_SECONDS and $POLL_SECONDS lengthen its timers.
"""
import contextlib
import os
import threading
import time

import psycopg2

from shop import BUG, charge, serve

LEASE, POLL = float(os.environ.get("LEASE_SECONDS", 1)), float(os.environ.get("POLL_SECONDS", 0.2))
CLAIM = f"""update outbox set attempts = attempts + 1, locked_until = now() + interval '{LEASE:g} s'
           where status = 'pending' and locked_until <= now() returning order_id, attempts"""


def connect():
    db = psycopg2.connect(os.environ["DATABASE_URL"])
    db.autocommit = True
    return contextlib.closing(db)


def handle(event):
    if event["type"] == "payment_intent.succeeded":
        with connect() as db:
            order = event["data"]["object"]["metadata"]["order_id"]
            db.cursor().execute("insert into outbox values (%s) on conflict do nothing", [order])


def relay():
    while True:
        with contextlib.suppress(OSError, psycopg2.Error), connect() as db, db.cursor() as sql:
            while True:
                time.sleep(POLL)
                sql.execute(CLAIM)
                for order, attempts in sql.fetchall():
                    with contextlib.suppress(OSError):
                        charge(order, key=f"{order}-{attempts}" if BUG else order)
                        sql.execute("update outbox set status = 'sent', sent_at = now() where order_id = %s", [order])


threading.Thread(target=relay, daemon=True).start()
serve(handle)
