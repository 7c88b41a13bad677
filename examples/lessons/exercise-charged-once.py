"""Exercise: book each payment in the ledger exactly once, even if the process is killed.

Effects of one payment: {"ledger": 1, "ledger.amount": 999, "ledger.payment_id": "{id}"}
Run `ackboard try trial.json`, and change this file until the trial passes.
"""
import sqlite3
from contextlib import closing

from shop import Payment, serve


def connect() -> sqlite3.Connection:
    """Each statement commits by itself, unless it follows a BEGIN. Closing the connection rolls back."""
    return sqlite3.connect("shop.db", timeout=10, isolation_level=None)


with closing(connect()) as setup:
    setup.execute("CREATE TABLE IF NOT EXISTS processed (id TEXT PRIMARY KEY)")
    setup.execute("CREATE TABLE IF NOT EXISTS ledger (payment_id TEXT, amount INTEGER)")


def handle(payment: Payment) -> None:
    with closing(connect()) as db:
        if db.execute("INSERT OR IGNORE INTO processed VALUES (?)", [payment.id]).rowcount:
            db.execute("INSERT INTO ledger VALUES (?, ?)", [payment.id, payment.amount])


serve(handle)
