"""Commits the payment's ID and its debit in one transaction.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 inbox.py
"""
from database import connect, create_tables, debit
from shop import Payment, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        with db.transaction():
            new = db.execute(
                "INSERT INTO processed VALUES (%s)"
                " ON CONFLICT DO NOTHING",
                [payment.id])
            if new.rowcount:  # 0 rows: a duplicate
                debit(db, payment)
        # No SELECT first. Run 3 threads: one waits.


create_tables()
serve(handle)
