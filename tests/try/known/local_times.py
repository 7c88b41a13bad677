"""A worker that stores local times without a zone, and takes back a job when its lease has ended.

BUG=no_rescue never takes it back. With `forever` the lease ends in the year 9999, and with `tomorrow` after a day.
"""
import os
import time
from datetime import datetime, timedelta

import psycopg2

BUG = os.environ["BUG"]
connection = psycopg2.connect(os.environ["DATABASE_URL"])
connection.autocommit = True
cursor = connection.cursor()
while True:
    now = datetime.now()
    until = {"forever": datetime.max, "tomorrow": now + timedelta(days=1)}.get(BUG, now + timedelta(minutes=5))
    rescue = "" if BUG == "no_rescue" else "or locked_until < %(now)s"
    cursor.execute("update jobs set status = 'running', started_at = %(now)s, locked_until = %(until)s where id ="
                   f" (select id from jobs where status = 'new' {rescue} limit 1 for update skip locked)"
                   " returning id, payment", {"now": now, "until": until})
    if job := cursor.fetchone():
        cursor.execute("insert into ledger values (%s, 999) on conflict do nothing", [job[1]])
        cursor.execute("delete from jobs where id = %s", [job[0]])
    else:
        time.sleep(5)
