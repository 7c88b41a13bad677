"""A correct consumer that reconnects to PostgreSQL: kafka_ledger.py SPARE_CONNECTIONS FILE

It adds a line to FILE at each start.
"""
import json
import os
import sys

import psycopg2
from confluent_kafka import Consumer

with open(sys.argv[2], "a") as starts:
    print("start", file=starts)
database, *spare = (psycopg2.connect(os.environ["DATABASE_URL"]) for _ in range(1 + int(sys.argv[1])))
consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BROKERS"], "group.id": "ledger",
                     "enable.auto.commit": False, "heartbeat.interval.ms": 500})
consumer.subscribe(["payments"])
while True:
    record = consumer.poll(1)
    while record and not record.error():
        try:
            if database.closed:
                database = psycopg2.connect(os.environ["DATABASE_URL"])
            with database, database.cursor() as cursor:
                cursor.execute("insert into ledger values (%(id)s, %(amount)s) on conflict do nothing",
                               json.loads(record.value()))
        except psycopg2.Error:
            continue
        except ValueError:
            pass
        consumer.commit(record, asynchronous=False)
        break
