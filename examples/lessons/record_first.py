"""Deduplicates without a transaction. This is a halfway step, which loses a payment in a crash; inbox.py does not.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 record_first.py
"""
from database import connect, create_tables, debit
from shop import Payment, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        new = db.execute(
            "INSERT INTO processed VALUES (%s)"
            " ON CONFLICT DO NOTHING", [payment.id])
        # Lacks a transaction: a crash here loses
        # the payment. The next level adds one.
        if new.rowcount:  # 0 rows: a duplicate
            debit(db, payment)


create_tables()
serve(handle)
