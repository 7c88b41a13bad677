"""A correct worker on a table of jobs with a lease of five minutes. With LEASE, it can be another one."""
import logging
import os
import time

import psycopg

from credit import credit

db = psycopg.connect(os.environ["DATABASE_URL"], autocommit=True)
while True:
    job = db.execute("""update jobs set locked_until = now() + %s::interval
                        where id = (select id from jobs where locked_until <= now() limit 1 for update skip locked)
                        returning id, payment""", [os.environ.get("LEASE", "5 min")]).fetchone()
    if not job:
        time.sleep(1)
        continue
    try:
        credit(job[1])
        db.execute("delete from jobs where id = %s", [job[0]])
    except psycopg.Error:
        logging.exception("the job will be retried")
