"""Counts the deliveries of each order, beside a charge with an idempotency key."""
import json
import os
import sqlite3
import urllib.request
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def sql(text, *values):
    with closing(sqlite3.connect(os.environ.get("DB", "shop.db"), timeout=10)) as db, db:
        db.execute(text, values)


def fulfill(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    url = os.environ["PAYMENTS_URL"] + "/v1/charges"
    urllib.request.urlopen(urllib.request.Request(url, body, {"Idempotency-Key": order})).read()
    sql("insert into orders values (?, 'paid', 1) on conflict do update set deliveries = deliveries + 1", order)


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if event["type"] == "payment_intent.succeeded":
            fulfill(event["data"]["object"]["metadata"]["order_id"])
        self.send_response(200)
        self.end_headers()


sql("create table if not exists orders (id text primary key, status text, deliveries int)")
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
