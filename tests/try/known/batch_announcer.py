"""Commits the invoices of a Kafka batch, and then publishes one event without IDs for all of them.

With BUG, it logs an error of the broker and commits its offsets, so the event is lost.
"""
import json
import os
import sys

import psycopg2
from confluent_kafka import Consumer, Producer

db = psycopg2.connect(os.environ["DATABASE_URL"])
broker = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
consumer = Consumer({**broker, "group.id": "shop", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
producer = Producer({**broker, "retries": 0})


def payments_in(records):
    for record in records:
        try:
            yield json.loads(record.value())["id"]
        except ValueError:
            continue


def on_delivery(error, _):
    if error:
        print(error, file=sys.stderr)
        if not os.environ.get("BUG"):
            os._exit(1)


consumer.subscribe(["payments"])
while True:
    batch = [record for record in consumer.consume(50, 0.2) if not record.error()]
    if payments := list(payments_in(batch)):
        with db, db.cursor() as sql:
            for payment in payments:
                sql.execute("insert into invoices (payment) values (%s) on conflict do nothing", (payment,))
        event = json.dumps({"invoices": len(payments), "amount": 999 * len(payments)})
        producer.produce("invoices-changed", event, on_delivery=on_delivery)
        producer.flush()
    if batch:
        consumer.commit(asynchronous=False)
