"""Commits an invoice, and then publishes an event that has only the invoice's own ID: announcer.py kafka|rabbitmq

With BUG, a redelivery skips the event. On RabbitMQ, a heartbeat goes to the same queue.
"""
import json
import os
import sys

import psycopg2

db = psycopg2.connect(os.environ["DATABASE_URL"])


def events_for(body):
    try:
        payment = json.loads(body)["id"]
    except ValueError:
        return []
    again = "nothing" if os.environ.get("BUG") else "update set payment = excluded.payment"
    with db, db.cursor() as sql:
        sql.execute(f"insert into invoices (payment) values (%s) on conflict (payment) do {again} returning id",
                    (payment,))
        return [json.dumps({"invoice": invoice, "amount": 999}) for (invoice,) in sql.fetchall()]


def kafka():
    from confluent_kafka import Consumer, Producer
    broker = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
    consumer = Consumer({**broker, "group.id": "shop", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
    producer = Producer(broker)
    consumer.subscribe(["payments"])
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        for event in events_for(record.value()):
            producer.produce("invoice-created", event, on_delivery=lambda error, _: error and os._exit(1))
            producer.flush()
        consumer.commit(record, asynchronous=False)


def rabbitmq():
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.confirm_delivery()
    for queue in ("payments", "invoice-created"):
        channel.queue_declare(queue, durable=True)
    for method, _, body in channel.consume("payments", inactivity_timeout=1):
        for event in events_for(body) if method else ['{"alive": true}']:
            channel.basic_publish("", "invoice-created", event)
        if method:
            channel.basic_ack(method.delivery_tag)


globals()[sys.argv[1]]()
