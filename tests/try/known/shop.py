"""What the consumers in this folder share. Each consumer is correct unless $BUG is set."""
import contextlib
import hmac
import json
import os
import sqlite3
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BUG = os.environ.get("BUG", "")


@contextlib.contextmanager
def transaction():
    """Yields a function that runs one statement on SQLite and returns its rows."""
    with contextlib.closing(sqlite3.connect("shop.db", timeout=10)) as database, database:
        yield lambda text, *values: database.execute(text, values).fetchall()


def sql(text, *values):
    with transaction() as run:
        return run(text, *values)


def post(path, key, **body):
    request = urllib.request.Request(os.environ["PAYMENTS_URL"] + path, json.dumps(body).encode())
    request.add_header("Idempotency-Key", key)
    urllib.request.urlopen(request).close()


def charge(order, key=None, amount=999):
    post("/v1/charges", key or order, order=order, amount=amount, currency="usd")


class Endpoint(BaseHTTPRequestHandler):
    def is_signed(self, body):
        parts = dict(part.split("=") for part in self.headers["Stripe-Signature"].split(","))
        right = hmac.new(os.environ["WEBHOOK_SECRET"].encode(), parts["t"].encode() + b"." + body, "sha256")
        return hmac.compare_digest(right.hexdigest(), parts["v1"])

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        try:
            status = (self.server.handle_event(json.loads(body)) or 200) if self.is_signed(body) else 400
        except Exception as error:
            print(repr(error), flush=True)
            status = 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


def serve(handle):
    """Calls handle(event) for each webhook. It may return a status."""
    ThreadingHTTPServer.request_queue_size = 128
    server = ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint)
    server.handle_event = handle
    server.serve_forever()
