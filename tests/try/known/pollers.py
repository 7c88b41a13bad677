"""Workers that poll a queue, and name its jobs by the queue's own IDs: pollers.py WORKER"""
import os
import sys
import time

from shop import BUG, sql


def stream():
    """Bug: the entry is deleted before its order is written."""
    import redis
    queue = redis.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True)
    sql("create table if not exists orders (id primary key, amount)")
    while True:
        queue.set("heartbeat", time.time(), ex=60)
        for entry, task in queue.xrange("tasks", count=1):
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


globals()[sys.argv[1]]()
