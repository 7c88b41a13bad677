"""An endpoint with an outbox. Its relay leaves a new row to the relay of another process, if one is running.

With the argument `order`, its charge names the payment.
"""
import contextlib
import hashlib
import os
import sys
import threading
import time

from database import connect, create_tables
from shop import post, serve_events


def handle(event):
    with connect() as db:
        db.execute("insert into outbox values (%s, %s, now()) on conflict do nothing", [event["id"], os.getpid()])


def relay():
    with connect() as db:
        while True:
            due = "select id from outbox where writer <> %s or at < now() - interval '0.5 s'"
            for (order,) in db.execute(due, [os.getpid()]).fetchall():
                with contextlib.suppress(OSError):
                    name = order if "order" in sys.argv else hashlib.sha256(order.encode()).hexdigest()
                    post("/v1/charges", {"order": name, "amount": 999}, {"Idempotency-Key": name})
                    db.execute("delete from outbox where id = %s", [order])
            time.sleep(0.05)


create_tables("outbox (id text primary key, writer int, at timestamptz)")
threading.Thread(target=relay, daemon=True).start()
serve_events(handle)
