"""Protects the charge with an idempotency key, and the ledger with a transaction.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 idempotent_consumer.py
"""
from database import connect, create_tables, record
from keyed_charge import charge
from shop import Payment, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        with db.transaction():
            if record(db, payment):  # a new ID
                charge(payment)  # idempotency key
                db.execute(
                    "INSERT INTO ledger"
                    " VALUES (%s, %s)",
                    [payment.id, payment.amount])
        # Visibility timeout: 5 s. Keep dead letters.


create_tables("ledger (payment_id text, amount bigint)")
serve(handle)
