"""Protects the charge with an idempotency key, and the ledger with a transaction.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 idempotent_consumer.py
"""
from database import Database, connect, create_tables, record
from keyed_charge import charge
from shop import Payment, serve


def book(db: Database, payment: Payment) -> None:
    db.execute("INSERT INTO ledger VALUES (%s, %s)", [payment.id, payment.amount])


def handle(payment: Payment) -> None:
    with connect() as db:
        with db.transaction():
            if record(db, payment):  # a new ID
                charge(payment)  # idempotency key
                book(db, payment)  # ledger row
        # The ack follows the commit.
        # Visibility timeout: 5 s. Keep dead letters.


create_tables("ledger (payment_id text, amount bigint)")
serve(handle)
