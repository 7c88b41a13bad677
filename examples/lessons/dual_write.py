"""Writes to the provider and to a database. Each half is idempotent, so a redelivery completes the other.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 dual_write.py
"""
from database import connect, create_tables
from keyed_charge import charge
from shop import Payment, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        charge(payment)  # with an idempotency key
        db.execute(
            "INSERT INTO bookings VALUES (%s, 'paid')"
            " ON CONFLICT (payment_id)"
            " DO UPDATE SET status = 'paid'",
            [payment.id])


create_tables("bookings (payment_id text PRIMARY KEY, status text)")
serve(handle)
