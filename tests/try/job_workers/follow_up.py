"""A Dramatiq task that adds a job without the payment's ID. BROKEN=1 ignores an error of Redis there."""
import os
import sys

import dramatiq
import psycopg
import redis
from dramatiq.brokers.redis import RedisBroker

from credit import credit

dramatiq.set_broker(RedisBroker(url=os.environ["REDIS_URL"]))


@dramatiq.actor
def book_all():
    with psycopg.connect(os.environ["DATABASE_URL"]) as db:
        db.execute("insert into booked select payment from ledger on conflict do nothing")


@dramatiq.actor
def pay(payment):
    credit(payment)
    try:
        book_all.send()
    except redis.RedisError:
        if not os.environ.get("BROKEN"):
            raise


if __name__ == "__main__":
    pay.send(sys.argv[1])
