"""The fixed version of webhook_naive.py: it verifies the signature, and a redelivery neither charges nor ships twice.

    SHOP_DB=/tmp/shop.db ackboard try --webhook /webhook \\
        --effects "sqlite3 /tmp/shop.db 'select id, count(*) from shipments group by id'" \\
        -- python3 examples/webhook_mended.py
"""
import hashlib
import hmac
import json
import os
import sqlite3
import urllib.request
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

DATABASE = os.environ["SHOP_DB"]


def is_genuine(header, body):
    parts = dict(part.split("=", 1) for part in header.split(","))
    signed = parts["t"].encode() + b"." + body
    wanted = hmac.new(os.environ["WEBHOOK_SECRET"].encode(), signed, hashlib.sha256)
    return hmac.compare_digest(wanted.hexdigest(), parts["v1"])


def charge(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    # The key is derived from the payment ID, so the provider recognizes a retry from any process.
    request = urllib.request.Request(
        os.environ["PAYMENTS_URL"] + "/v1/charges", body, {"Idempotency-Key": "charge-" + order}
    )
    with urllib.request.urlopen(request) as answer:
        answer.read()


def ship_once(order):
    # Always close the connection: an open transaction would lock out the next attempt.
    with closing(sqlite3.connect(DATABASE, timeout=10)) as database, database:
        # `id` is unique: only one of two concurrent deliveries inserts the row.
        database.execute("insert or ignore into shipments (id) values (?)", (order,))


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if not is_genuine(self.headers["Stripe-Signature"], body):
            self.send_response(400)
            self.end_headers()
            return
        event = json.loads(body)
        if event["type"] == "payment_intent.succeeded":  # an endpoint may be subscribed to other types too
            order = event["data"]["object"]["metadata"]["order_id"]
            charge(order)
            ship_once(order)
        self.send_response(200)  # respond last, so that any earlier failure causes a redelivery
        self.end_headers()

    def log_message(self, *_):
        pass


with closing(sqlite3.connect(DATABASE)) as database, database:
    database.execute("create table if not exists shipments (id text primary key)")
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
