"""A Celery task that stores the state of an order. `order_states.py celery|table` adds a job for $PAYLOAD.

`order_states.py work` takes the jobs of the table, and deletes each before its work.
BUG=bug checks the stored state only before it writes, so an older message can overwrite a newer one that it races.
"""
import json
import os
import sys
import time
from contextlib import closing

import psycopg2
from celery import Celery

app = Celery("shop", broker=os.environ.get("REDIS_URL"))
UPSERT = "insert into orders values (%s, %s) on conflict (id) do update set state = excluded.state"
TAKE = "delete from jobs where id = (select id from jobs limit 1 for update skip locked) returning body"


def connect():
    return closing(psycopg2.connect(os.environ["DATABASE_URL"]))


@app.task(name="update", acks_late=True, autoretry_for=(Exception,))
def update(order, state):
    with connect() as db, db, db.cursor() as sql:
        sql.execute("select state from orders where id = %s", [order])
        if sql.fetchone() != ("paid",):
            sql.execute(UPSERT if os.environ.get("BUG") else UPSERT + " where orders.state <> 'paid'", [order, state])


def main(command):
    if command == "celery":
        return update.delay(**json.loads(os.environ["PAYLOAD"]))
    with connect() as db, db.cursor() as sql:
        db.autocommit = True
        if command == "table":
            return sql.execute("insert into jobs (body) values (%s)", [os.environ["PAYLOAD"]])
        while True:
            sql.execute(TAKE)
            for (body,) in sql.fetchall():
                update(**body)
            time.sleep(0.2)


if __name__ == "__main__":
    main(sys.argv[1])
