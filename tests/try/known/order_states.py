"""A Celery task that stores the state of an order. As a script, this adds a task for $PAYLOAD.

BUG=bug checks the stored state only before it writes, so an older message can overwrite a newer one that it races.
With EARLY=1, Celery acknowledges a task before it runs.
"""
import json
import os
from contextlib import closing

import psycopg2
from celery import Celery

app = Celery("shop", broker=os.environ["REDIS_URL"])
UPSERT = "insert into orders values (%s, %s) on conflict (id) do update set state = excluded.state"


@app.task(name="update", acks_late=not os.environ.get("EARLY"), autoretry_for=(Exception,))
def update(order, state):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db, db.cursor() as sql:
        sql.execute("select state from orders where id = %s", [order])
        if sql.fetchone() != ("paid",):
            sql.execute(UPSERT if os.environ.get("BUG") else UPSERT + " where orders.state <> 'paid'", [order, state])


if __name__ == "__main__":
    update.delay(**json.loads(os.environ["PAYLOAD"]))
