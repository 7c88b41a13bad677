"""A table worker that reads a price from Redis. With an argument, it adds that payment."""
import os
import sys
import time

import psycopg
import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
if len(sys.argv) > 1:
    db.execute("insert into jobs (payment) values (%s)", [sys.argv[1]])
    sys.exit()
cache = redis.from_url(os.environ["REDIS_URL"], retry=Retry(NoBackoff(), 0))


def is_healthy():
    try:
        print("PING", cache.ping(), "loading", cache.info("persistence")["loading"], flush=True)
        return True
    except redis.ConnectionError:
        return False


def price_of(payment):
    """Waits for as long as Redis is down. Three errors of a healthy Redis mean that the job itself is at fault."""
    errors = 0
    while errors < 3:
        try:
            return int(cache.get("price:" + payment) or 999)
        except redis.RedisError as error:
            print(error, flush=True)
            errors += is_healthy()
            time.sleep(0.3)


while True:
    job = db.execute("select id, payment from jobs order by id limit 1").fetchone()
    if not job:
        time.sleep(0.2)
        continue
    price = price_of(job[1])
    with db.transaction():
        if price:
            db.execute("insert into ledger values (%s, %s) on conflict do nothing", [job[1], price])
        db.execute("delete from jobs where id = %s", [job[0]])
