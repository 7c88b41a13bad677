"""Solution: the ID and the ledger row are in one transaction, so a crash leaves both or neither."""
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
        db.execute("BEGIN IMMEDIATE")
        if db.execute("INSERT OR IGNORE INTO processed VALUES (?)", [payment.id]).rowcount:
            db.execute("INSERT INTO ledger VALUES (?, ?)", [payment.id, payment.amount])
        db.execute("COMMIT")


serve(handle)
