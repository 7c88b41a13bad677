"""Celery on Redis. With a payment as its argument, this adds a task."""
import os
import sys

from celery import Celery

from credit import credit

app = Celery("shop", broker=os.environ["REDIS_URL"])
LIMIT = {"max_retries": int(os.environ["RETRIES"]), "default_retry_delay": 10} if "RETRIES" in os.environ else {}


@app.task(name="pay", acks_late=True, reject_on_worker_lost=True, autoretry_for=(Exception,), **LIMIT)
def pay(payment):
    credit(payment)


if __name__ == "__main__":
    pay.delay(sys.argv[1])
