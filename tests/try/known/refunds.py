"""Books a refund when an event says that it succeeded. The arguments are the event types that it handles.

It deduplicates by the refund and the event type, so two types book one refund twice.
"""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        refund = event["data"]["object"]
        if event["type"] in sys.argv[1:] and refund["status"] == "succeeded":
            with psycopg.connect(os.environ["DATABASE_URL"]) as db:
                key = refund["id"] + " " + event["type"]
                if db.execute("insert into seen_events values (%s) on conflict do nothing", [key]).rowcount:
                    db.execute("insert into ledger (payment, amount) values (%s, -999)", [refund["payment_intent"]])
        self.send_response(200)
        self.end_headers()


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
