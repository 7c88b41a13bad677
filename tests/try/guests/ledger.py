"""Writes a ledger row for each payment, without deduplication: as a Lambda handler, or as a Celery task."""
import json
import os

import psycopg2


def book(order):
    with psycopg2.connect(os.environ["DATABASE_URL"]) as database:
        database.cursor().execute("insert into ledger values (%s); update orders set status = 'paid' where id = %s",
                                  (order, order))


def handler(event, context):
    for record in event["Records"]:
        book(json.loads(record["body"])["order"])


if __name__ == "__main__":
    from celery import Celery

    app = Celery()
    app.task(name="shop.book", acks_late=True)(book)
    app.worker_main(["worker", "--pool=solo", "--without-mingle", "--without-gossip", "--without-heartbeat"])
