"""A RabbitMQ worker that needs its message's route, properties and binary body. An argument is its binding key."""
import json
import os
import sys
import urllib.request

import pika


def handle(channel, method, properties, body):
    order = body[2:2 + body[1]].decode()
    assert (method.exchange, method.routing_key) == ("shop", f"order.{order}.paid")
    assert (properties.type, properties.priority, properties.correlation_id) == ("OrderPaid", 5, order)
    assert properties.headers == {"tries": -1, "tags": ["a", True], "trace": {"order": order}}
    assert properties.content_type == "application/octet-stream" and body.endswith(b"\x10\xe7\x07\x00")
    urllib.request.urlopen(os.environ["PAYMENTS_URL"] + "/v1/charges", json.dumps({"order": order}).encode()).close()
    channel.basic_ack(method.delivery_tag)


channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
channel.queue_declare("payments", durable=True)
if sys.argv[1:]:
    channel.exchange_declare("shop", "topic")
    channel.queue_bind("payments", "shop", sys.argv[1])
channel.basic_consume("payments", handle)
channel.start_consuming()
