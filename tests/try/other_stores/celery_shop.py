"""A Celery task for SQS that credits a payment in SQLite. BROKEN=1 leaves out the deduplication."""
import contextlib
import os
import sqlite3

from celery import Celery

app = Celery("shop")


@app.task(name="pay", acks_late=True, autoretry_for=(Exception,), default_retry_delay=int(os.environ["DELAY"]))
def pay(payment):
    with contextlib.closing(sqlite3.connect(os.environ["SHOP_DB"])) as db, db:
        if os.environ.get("BROKEN") or db.execute("insert or ignore into applied values (?)", [payment]).rowcount:
            db.execute("insert into ledger values (?, 999)", [payment])
