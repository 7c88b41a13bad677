"""order_worker.py kafka|rabbitmq|table checks|overwrites: stores each order's state, and may check its version."""
import json
import os
import sys
import time

import psycopg2

database = psycopg2.connect(os.environ["DATABASE_URL"])
cursor = database.cursor()


def store(body):
    condition = "where orders.version < excluded.version" if sys.argv[2] == "checks" else ""
    cursor.execute("insert into orders values (%(order)s, %(version)s, %(state)s) on conflict (id) "
                   "do update set version = excluded.version, state = excluded.state " + condition, json.loads(body))
    database.commit()


def kafka():
    from confluent_kafka import Consumer
    consumer = Consumer({"bootstrap.servers": os.environ["KAFKA_BROKERS"], "group.id": "shop",
                         "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while True:
        record = consumer.poll(1)
        if record is not None and not record.error():
            store(record.value())
            consumer.commit(record, asynchronous=False)


def rabbitmq():
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.queue_declare("orders")
    for method, _, body in channel.consume("orders"):
        store(body)
        channel.basic_ack(method.delivery_tag)


def table():
    while True:
        cursor.execute("delete from jobs where id = (select id from jobs order by id limit 1 for update skip locked) "
                       "returning body")
        for body, in cursor.fetchall():
            store(body)
        database.commit()
        time.sleep(0.2)


globals()[sys.argv[1]]()
