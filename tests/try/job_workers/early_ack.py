"""A Celery task that works after its acknowledgment, in a worker that starts slowly. An argument adds a task."""
import os
import sys
import time

import psycopg
from celery import Celery

from credit import credit

app = Celery("shop", broker=os.environ["REDIS_URL"])


def value_of(query, parameter):
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        return db.execute(query, [parameter]).fetchone()[0]


@app.task(name="pay")
def pay(key):
    time.sleep(0.2)
    credit(value_of("select payment from jobs where id = %s", key))


if __name__ == "__main__":
    pay.delay(value_of("insert into jobs (payment) values (%s) returning id", sys.argv[1]))
else:
    time.sleep(2)
