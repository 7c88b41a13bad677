"""A queue with binary payloads, whose worker adds a second job that has no visible effect

With a payment as its argument, it adds that payment's job. With $BUG, a repeated job adds its follow-up again,
or with BUG=original one copy of itself.
"""
import os
import sys
import time

import psycopg2

db = psycopg2.connect(os.environ["DATABASE_URL"])
db.autocommit = True
sql = db.cursor()


def add(kind, payment):
    sql.execute("insert into jobs (kind, payload) values (%s, %s)", (kind, payment.encode()))


if sys.argv[1:]:
    add("credit", sys.argv[1])
    sys.exit()
while True:
    sql.execute("select id, kind, payload from jobs where status = 'new' order by id limit 1")
    job = sql.fetchone()
    if not job:
        time.sleep(0.5)
        continue
    if job[1] == "credit":
        paid = bytes(job[2]).decode()
        sql.execute("begin")
        sql.execute("insert into ledger values (%s, 999) on conflict do nothing", (paid,))
        if sql.rowcount or os.environ.get("BUG") == "bug":
            add("ship", paid)
        elif os.environ.get("BUG") == "original":
            sql.execute("select count(*) from jobs where kind = 'credit' and payload = %s", (job[2],))
            if sql.fetchone()[0] == 1:
                add("credit", paid)
        sql.execute("commit")
    sql.execute("update jobs set status = 'done' where id = %s", (job[0],))
