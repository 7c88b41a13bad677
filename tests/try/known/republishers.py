"""A Kafka consumer that produces a failed record again, and retries it after 3 s: republishers.py TOPIC [uncommitted].

With `uncommitted`, it leaves the failed record's offset to the next commit. BUG=bug drops a record after four attempts.
"""
import json
import os
import sys
import time
from contextlib import closing

import psycopg2
from confluent_kafka import Consumer, Producer

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BROKERS"]}
TOPIC, COMMITS_FAILURES = sys.argv[1], "uncommitted" not in sys.argv
INSERT = """with new as (insert into inbox values (%s) on conflict do nothing returning *)
            insert into ledger select *, 999 from new"""


def handle(body):
    """Returns whether to commit the record."""
    retries = body.get("retries", 0)
    time.sleep(3 if retries else 0)
    try:
        with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db:
            db.cursor().execute(INSERT, [body["id"]])
    except psycopg2.Error:
        if retries < 3 or not os.environ.get("BUG"):
            producer.produce(TOPIC, json.dumps({**body, "retries": retries + 1}), key=body["id"])
            producer.flush()
            return COMMITS_FAILURES
    return True


producer = Producer(SERVERS)
consumer = Consumer({**SERVERS, "group.id": "shop", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
consumer.subscribe(sorted({"payments", TOPIC}))
while True:
    record = consumer.poll(0.2)
    if record and not record.error() and handle(json.loads(record.value())):
        consumer.commit(record, asynchronous=False)
