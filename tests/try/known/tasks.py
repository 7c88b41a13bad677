"""Idempotent Celery tasks. `tasks.py TASK PAYMENT` adds one.

BUG=child loses the task of a dead pool process, and BUG=limit gives up after 9 s. BUG=link leaves the shipment to a
link, which Celery drops if the broker refuses it for a second. BUG=bonus ignores an error of Redis, and
BUG=impatient keeps the default retry policy.
"""
import os
import sys
from contextlib import closing, suppress

import psycopg2
from celery import Celery

BUG = os.environ.get("BUG")
app = Celery("shop", broker=os.environ.get("AMQP_URL") or os.environ["REDIS_URL"])
app.conf.update(task_acks_late=True, task_reject_on_worker_lost=BUG != "child",
                broker_transport_options={"visibility_timeout": 60, "confirm_publish": BUG != "unconfirmed"})
RETRIES = {"autoretry_for": (Exception,), "default_retry_delay": 3, "max_retries": 3 if BUG == "limit" else None}
# By default, Celery drops a task whose retry Redis refuses for a second.
POLICY = {"max_retries": 20, "interval_start": 0.5, "interval_max": 0.5}
PATIENT = {} if BUG == "impatient" else {"retry_kwargs": {"retry_policy": POLICY}}


@app.task(name="insert", **RETRIES)
def insert(table, *values):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db:
        db.cursor().execute(f"insert into {table} values %s on conflict do nothing", (values,))


@app.task(name="pay", **RETRIES)
def pay(id, **_):
    insert("ledger", id, 999)


@app.task(name="ship", **RETRIES, **PATIENT)
def ship(payment):
    insert("ledger", payment, 999)
    if BUG != "link":
        insert.delay("shipments", payment)


@app.task(name="reward", **RETRIES, **PATIENT)
def reward(payment):
    import redis
    bonus = 0
    with suppress(redis.RedisError if BUG == "bonus" else ()):
        bonus = int(redis.Redis.from_url(os.environ["REDIS_URL"]).get("bonus") or 50)
    insert("ledger", payment, 999 + bonus)


if __name__ == "__main__":
    task, payment, *links = sys.argv[1:]
    app.tasks[task].apply_async([payment], link=[insert.si(table, payment) for table in links] or None)
