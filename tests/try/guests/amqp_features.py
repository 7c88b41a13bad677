"""Workers that use less common parts of AMQP: amqp_features.py DESIGN."""
import json
import os
import sys
import urllib.request

import pika

design = sys.argv[1]
connection = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"]))


def charge(order, key=None):
    fields = {"Idempotency-Key": key} if key else {}
    request = urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", order.encode(), fields)
    urllib.request.urlopen(request).read()


def handle(channel, method, _, body):
    order = json.loads(body)["order_id"]
    if design == "reply_to":
        charge(order)
    elif design == "trusts_first_delivery":
        charge(order, None if order in charged and not method.redelivered else order)
        charged.add(order)
    elif design == "ack_in_transaction":
        channel.basic_ack(method.delivery_tag)
        charge(order, order)
        channel.basic_publish("", "shipments", order)
        return channel.tx_commit()
    else:
        charge(order, order)
    channel.basic_ack(method.delivery_tag)
    if design == "never_commits":
        channel.tx_commit()
        channel.basic_publish("", "shipments", order)


charged = set()
worker = connection.channel()
worker.queue_declare("payments", durable=True)
if design == "reply_to":
    worker.basic_consume("amq.rabbitmq.reply-to", lambda *_: None, auto_ack=True)
if design in ("ack_in_transaction", "never_commits"):
    worker.tx_select()
worker.basic_consume("payments", handle)
worker.start_consuming()
