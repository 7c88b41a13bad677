"""Charges at a bank that has no idempotency keys. It never charges twice, so it loses a payment in a crash.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 at_most_once.py
"""
from database import connect, create_tables, record
from shop import Payment, params_of, post, serve


def handle(payment: Payment) -> None:
    with connect() as db:
        is_new = record(db, payment)  # commits
    # Lacks a retry, because this bank has no
    # idempotency keys: a crash or an error from
    # here on loses the payment.
    if is_new:
        post("/v1/charges", params_of(payment))
    # 2 threads share this one table.


create_tables()
serve(handle)
