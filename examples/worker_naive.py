"""A RabbitMQ worker with a common bug: it charges without an idempotency key, so a redelivery charges twice.

    ackboard try --queue payments -- python3 examples/worker_naive.py
"""
import json
import os
import urllib.request

import pika


def charge(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    request = urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body)
    with urllib.request.urlopen(request) as answer:
        answer.read()


def handle(channel, method, _, body):
    charge(json.loads(body)["order_id"])
    channel.basic_ack(method.delivery_tag)


channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
channel.queue_declare("payments", durable=True)
channel.basic_consume("payments", handle)
channel.start_consuming()
