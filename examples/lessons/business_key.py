"""Uses the payment's ID twice: as the idempotency key, and in a table that outlasts the provider's keys.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 business_key.py
"""
from database import Database, connect, create_tables, record
from shop import Payment, params_of, post, serve


def is_recorded(db: Database, payment: Payment) -> bool:
    return db.execute("SELECT FROM processed WHERE id = %s", [payment.id]).rowcount == 1


def handle(payment: Payment) -> None:
    with connect() as db:
        # All use payment.id, never the message ID.
        if not is_recorded(db, payment):
            key = f"payment-{payment.id}"
            post("/v1/charges", params_of(payment),
                 headers={"Idempotency-Key": key})
            # The bank forgets its keys after a day.
            record(db, payment)


create_tables()
serve(handle)
