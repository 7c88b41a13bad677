"""An endpoint for captured messages and named senders, and its worker: message_endpoint.py PORT|worker DESIGN..."""
import base64
import hmac
import http.server
import json
import os
import sqlite3
import sys
import time
import urllib.request
import uuid

port, *design = sys.argv[1:]


def charge(order, key):
    headers = {"Idempotency-Key": str(key)} if key and "no-key" not in design else {}
    body = json.dumps({"order": order, "amount": 999}).encode()
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).close()


def database():
    connection = sqlite3.connect(os.environ["JOBS"], isolation_level=None, timeout=30)
    connection.execute("create table if not exists jobs (payment text primary key, state text)")
    return connection


def signature(variable, body):
    return hmac.digest(os.environ[variable].encode(), body, "sha256")


def github(headers, body):
    assert headers["X-Hub-Signature-256"] == "sha256=" + signature("GITHUB_WEBHOOK_SECRET", body).hex()
    assert headers["X-GitHub-Event"] == "pull_request" and "Stripe-Signature" not in headers
    event = json.loads(body)
    assert event["action"] == "opened" and event["number"] == event["pull_request"]["number"]
    assert event["repository"]["id"] == 1
    charge(event["number"], uuid.UUID(headers["X-GitHub-Delivery"]))


def shopify(headers, body):
    assert base64.b64decode(headers["X-Shopify-Hmac-Sha256"]) == signature("SHOPIFY_API_SECRET", body)
    assert headers["X-Shopify-Topic"] == "orders/paid" and headers["X-Shopify-Shop-Domain"].endswith(".myshopify.com")
    order = json.loads(body)
    assert order["admin_graphql_api_id"] == f"gid://shopify/Order/{order['id']}"
    charge(order["id"], headers["X-Shopify-Event-Id"] + headers["X-Shopify-Triggered-At"])


def stripe(_headers, body):
    event = json.loads(body)
    order = event["data"]["object"]["metadata"]["order"]
    assert os.path.exists(os.path.join(os.environ["ORDERS"], order))
    charge(order, event["id"] if "event-key" in design else order)


def protobuf(headers, body):
    assert headers["Content-Type"] == "application/octet-stream"
    assert body[0] == 0x0a and body[2 + body[1]:] == b"\x10\xe7\x07\x00"
    order = body[2:2 + body[1]].decode()
    charge(order, order)


def enqueues(_headers, body):
    database().execute("insert or ignore into jobs values (?, 'pending')", (json.loads(body)["data"]["object"]["id"],))


def work():
    jobs = database()
    while True:
        for payment, in jobs.execute("select payment from jobs where state = 'pending'").fetchall():
            try:
                charge(payment, payment)
                jobs.execute("update jobs set state = 'done' where payment = ?", (payment,))
            except OSError as error:
                print(error)
        time.sleep(0.1)


class Endpoint(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        globals()[design[0]](self.headers, self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(200)
        self.end_headers()


if port == "worker":
    work()
http.server.ThreadingHTTPServer(("127.0.0.1", int(port)), Endpoint).serve_forever()
