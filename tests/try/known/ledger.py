"""Charges a payment and books it in the tables of inbox.sql. It reads RabbitMQ if $QUEUE is set.

With $BUG, it books every redelivery again.
"""
import contextlib
import json
import os

import psycopg2

from shop import BUG, charge, serve


def pay(order):
    charge(order)
    with contextlib.closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db, db.cursor() as sql:
        sql.execute("insert into inbox values (%s) on conflict do nothing", [order])
        if sql.rowcount or BUG:
            sql.execute("insert into ledger values (%s, 'sale', 999)", [order])


def handle_event(event):
    if event["type"] == "payment_intent.succeeded":
        pay(event["data"]["object"]["metadata"]["order_id"])


def handle_message(channel, method, _, body):
    try:
        pay(json.loads(body)["order_id"])
    except (OSError, psycopg2.Error, ValueError) as error:
        channel.basic_reject(method.delivery_tag, requeue=not isinstance(error, ValueError))
    else:
        channel.basic_ack(method.delivery_tag)


def consume(queue):
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.queue_declare(queue, durable=True)
    channel.basic_consume(queue, handle_message)
    channel.start_consuming()


if "QUEUE" in os.environ:
    consume(os.environ["QUEUE"])
else:
    serve(handle_event)
