"""Refunds a charge only if the database says that its order failed. The second trial sells every item out.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 compensation.py
    ackboard try --webhook /webhook --jobs 1 --database $DB --env SOLD_OUT=1 -- python3 compensation.py
"""
import os

from database import Database, connect, create_tables
from keyed_charge import charge
from shop import Payment, post, serve


def place_order(db: Database, payment: Payment) -> str:
    status = "sold out" if os.environ.get("SOLD_OUT") else "placed"
    db.execute("INSERT INTO orders VALUES (%s, %s) ON CONFLICT DO NOTHING", [payment.id, status])
    [(committed,)] = db.execute("SELECT status FROM orders WHERE payment_id = %s", [payment.id])
    return str(committed)


def handle(payment: Payment) -> None:
    with connect() as db:
        # Raises unless the charge exists.
        paid = charge(payment)
        # Commits "placed" or "sold out" once, and
        # returns what is committed.
        if place_order(db, payment) == "sold out":
            key = f"refund-{payment.id}"
            post("/v1/refunds", {"charge": paid.id},
                 headers={"Idempotency-Key": key})


create_tables("orders (payment_id text PRIMARY KEY, status text)")
serve(handle)
