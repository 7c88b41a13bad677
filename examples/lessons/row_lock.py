"""Locks a gift card's row from the read of its balance until the commit.

    ackboard try --webhook /webhook --jobs 1 --database $DB -- python3 row_lock.py
"""
from database import Database, connect, create_tables, record
from shop import Payment, serve

OPENING_BALANCE = 10_000


def write_back(db: Database, payment: Payment, balance: int) -> None:
    db.execute("UPDATE cards SET balance = %s WHERE id = %s", [balance - payment.amount, payment.customer])


def handle(payment: Payment) -> None:
    with connect() as db:
        db.execute("INSERT INTO cards VALUES (%s, %s) ON CONFLICT DO NOTHING", [payment.customer, OPENING_BALANCE])
        with db.transaction():
            if record(db, payment):
                [(balance,)] = db.execute(
                    "SELECT balance FROM cards"
                    " WHERE id = %s FOR UPDATE",
                    [payment.customer])
                if balance >= payment.amount:
                    write_back(db, payment, balance)


create_tables("cards (id text PRIMARY KEY, balance bigint)")
serve(handle)
