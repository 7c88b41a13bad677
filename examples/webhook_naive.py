"""A webhook endpoint with a common bug: it charges for every delivery, so a redelivery charges twice.

    ackboard try --webhook /webhook -- python3 examples/webhook_naive.py
"""
import json
import os
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def charge(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    request = urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body)
    with urllib.request.urlopen(request) as answer:
        answer.read()


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        charge(event["data"]["object"]["metadata"]["order_id"])
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
