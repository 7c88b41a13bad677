"""A worker on a table with leases. It pays an order on the provider's message or the browser's, whichever comes first.

`order_receipts.py add` adds a job for $PAYLOAD. The values of BUG:
bug commits the browser's payment before its receipt, so a kill between the two loses the receipt.
one_worker lets only one process take jobs. short_lease lets a second one take the job of a paused worker.
"""
import os
import sys
import time

import psycopg2

BUG = os.environ.get("BUG")
LEASE = "1ms" if BUG == "short_lease" else "5min"
TAKE = """update jobs set due = now() + %s::interval
          where id = (select id from jobs where due <= now() order by id limit 1 for update skip locked)
          returning id, body"""


def pay(sql, order, sender):
    sql.execute("insert into orders values (%s) on conflict do nothing", [order])
    if sql.rowcount:
        if BUG == "bug" and sender == "browser":
            sql.connection.commit()
        sql.execute("insert into receipts values (%s, 999)", [order])


def work(sql):
    if BUG == "one_worker":
        sql.execute("select pg_advisory_lock(1)")
    while True:
        sql.execute(TAKE, [LEASE])
        taken = sql.fetchall()
        sql.connection.commit()
        for job, body in taken:
            pay(sql, **body)
            sql.execute("delete from jobs where id = %s", [job])
            sql.connection.commit()
        time.sleep(0.2)


with psycopg2.connect(os.environ["DATABASE_URL"]) as db, db.cursor() as cursor:
    if sys.argv[1] == "add":
        cursor.execute("insert into jobs (body) values (%s)", [os.environ["PAYLOAD"]])
    else:
        work(cursor)
