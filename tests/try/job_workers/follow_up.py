"""A Dramatiq task that adds a job without the payment's ID. IGNORES=1 ignores an error of Redis there."""
import os
import sys

import dramatiq
import psycopg
import redis
from dramatiq.brokers.redis import RedisBroker

from credit import credit

dramatiq.set_broker(RedisBroker(url=os.environ["REDIS_URL"]))


@dramatiq.actor
def book():
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("select book_next()")


@dramatiq.actor
def pay(payment):
    credit(payment)
    try:
        book.send()
    except redis.RedisError:
        if not os.environ.get("IGNORES"):
            raise


if __name__ == "__main__":
    pay.send(sys.argv[1])
