"""The fixed version of worker_naive.py: it sends an idempotency key, so a redelivery does not charge again.

    ackboard try --queue payments -- python3 examples/worker_mended.py
"""
import json
import os
import urllib.request

import pika


def charge(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    request = urllib.request.Request(
        os.environ["PAYMENTS_URL"] + "/v1/charges", body, {"Idempotency-Key": "charge-" + order}
    )
    with urllib.request.urlopen(request) as answer:
        answer.read()


def handle(channel, method, _, body):
    try:
        order = json.loads(body)["order_id"]
    except (ValueError, KeyError):
        channel.basic_reject(method.delivery_tag, requeue=False)  # no retry makes it readable
        return
    charge(order)
    channel.basic_ack(method.delivery_tag)


channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
channel.queue_declare("payments", durable=True)
channel.basic_consume("payments", handle)
channel.start_consuming()
