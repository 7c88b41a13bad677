"""Queues that have no entry in known_queues.jsonc: own_queues.py QUEUE [add]

With "add", it adds a job for each line of its input. With BUG=bug, a repeated job credits twice, and with
BUG=wallet, it repeats only a change in Redis.
"""
import os
import sys
import time
from contextlib import closing

import psycopg2
import redis


def connect():
    db = psycopg2.connect(os.environ["DATABASE_URL"])
    db.autocommit = True
    return db


def credit(payment):
    once = "with new as (insert into applied values (%s) on conflict do nothing returning payment) "
    always = "with new as (select %s::text as payment) "
    if os.environ.get("BUG") == "wallet":
        redis.Redis.from_url(os.environ["REDIS_URL"]).incrby("wallet:" + payment, 999)
    with closing(connect()) as db:
        db.cursor().execute((always if os.environ.get("BUG") == "bug" else once)
                            + "insert into ledger (payment, amount) select payment, 999 from new", [payment])


class Split:
    """The payload is binary, and the state is in a second table."""
    ADD = """with job as (insert into jobs (payload) values (%s) returning id)
             insert into job_states (job_id) select id from job"""
    TAKE = """update job_states set status = 'running', locked_until = now() + interval '30 s' from jobs
              where id = job_id and job_id = (select job_id from job_states where status <> 'done'
                and locked_until <= now() limit 1 for update skip locked) returning id, payload"""
    FINISH = "update job_states set status = 'done' where job_id = %s"

    def __init__(self):
        self.cursor = connect().cursor()

    def add(self, payment):
        self.cursor.execute(self.ADD, [b"\x0a\x0d" + payment.encode() + b"\x30\x01"])

    def take(self):
        self.cursor.execute(self.TAKE)
        job = self.cursor.fetchone()
        return job and (job[0], bytes(job[1])[2:-2].decode())

    def finish(self, job):
        self.cursor.execute(self.FINISH, [job])


class Receipts(Split):
    """A job's row never changes."""
    ADD = "insert into jobs (payload) values (%s)"
    TAKE = "select id, payload from jobs where id not in (select job_id from job_runs) limit 1"
    FINISH = "insert into job_runs (job_id, outcome) values (%s, 'done')"


class Stream:
    def __init__(self):
        self.store = redis.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
        if not self.store.exists("work"):
            self.store.xgroup_create("work", "shop", "0", mkstream=True)
            self.store.xgroup_create("work", "another-service", "0")

    def add(self, payment):
        self.store.xadd("work", {"payment": payment})

    def take(self):
        entries = self.store.xautoclaim("work", "shop", "worker", 30_000, count=1)[1]
        for _, entries in [] if entries else self.store.xreadgroup("shop", "worker", {"work": ">"}, count=1):
            break
        return entries and (entries[0][0], entries[0][1]["payment"])

    def finish(self, job):
        self.store.xack("work", "shop", job)


queue = globals()[sys.argv[1]]()
if sys.argv[2:]:
    for line in sys.stdin:
        print("adding", line.strip())
        queue.add(line.strip())
        print(line.strip())
    sys.exit()
while True:
    if taken := queue.take():
        credit(taken[1])
        queue.finish(taken[0])
    else:
        time.sleep(0.5)
