"""Workers that poll a queue, and name its jobs by the queue's own IDs: pollers.py WORKER"""
import os
import sys
import time

from shop import BUG, serve, sql

DELAY = float(os.environ.get("DELAY", 0))  # lets an endpoint respond before its worker writes


def stream():
    """Bug: the entry is deleted before its order is written."""
    import redis
    queue = redis.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
    sql("create table if not exists orders (id primary key, amount)")
    while True:
        queue.set("heartbeat", time.time(), ex=60)
        for entry, task in queue.xrange("tasks", count=1):
            time.sleep(DELAY)
            if BUG:
                queue.xdel("tasks", entry)
            sql("insert or ignore into orders values (?, 999)", task["id"])
            queue.xdel("tasks", entry)
        time.sleep(0.2)


def claim():
    """Bug: the claim does not check that the job is still pending."""
    import psycopg2
    database = psycopg2.connect(os.environ["DATABASE_URL"])
    condition = "" if BUG else "and status = 'pending'"
    while True:
        with database, database.cursor() as cursor:
            cursor.execute("select id from jobs where status = 'pending' order by id limit 1")
            for job in cursor.fetchall():
                cursor.execute(f"update jobs set status = 'done' where id = %s {condition} returning payment", job)
                cursor.executemany("insert into ledger values (%s, 999)", cursor.fetchall())
        time.sleep(0.2)


def lasting_claim():
    """The claim has no lease, so only races are tried. Bug: it does not check that the job is still pending."""
    import psycopg2
    database = psycopg2.connect(os.environ["DATABASE_URL"])
    database.autocommit = True
    cursor = database.cursor()
    condition = "" if BUG else "and status = 'pending'"
    while True:
        cursor.execute("select id from jobs where status = 'pending' order by id limit 1")
        for job in cursor.fetchall():
            time.sleep(DELAY)
            cursor.execute(f"update jobs set status = 'processing' where id = %s {condition} returning payment", job)
            for payment in cursor.fetchall():
                cursor.execute("insert into ledger values (%s, 999)", payment)
                cursor.execute("update jobs set status = 'done' where id = %s", job)
        time.sleep(0.1)


def endpoint():
    """Adds each payment to the queue of a --worker."""
    def handle(event):
        if event["type"] != "payment_intent.succeeded":
            return
        order = event["data"]["object"]["metadata"]["order_id"]
        if sys.argv[2] == "stream":
            import redis
            redis.Redis.from_url(os.environ["REDIS_URL"]).xadd("tasks", {"id": order})
        else:
            import psycopg2
            with psycopg2.connect(os.environ["DATABASE_URL"]) as database:
                database.cursor().execute("insert into jobs (payment) values (%s) on conflict do nothing", [order])

    serve(handle)


globals()[sys.argv[1]]()
