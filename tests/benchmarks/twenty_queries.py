"""A correct endpoint that sends 20 queries to PostgreSQL for each payment: 17 reads of six tables, and 3 writes."""
import json
import os
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

TABLES = ("plans", "prices", "coupons", "payments", "invoices", "shipments")


def run(statements, *values):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"], sslmode="disable")) as database, database:
        for statement in statements:
            database.cursor().execute(statement, values)


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        reads = [f"select * from {TABLES[number % 6]} where id = %s" for number in range(17)]
        writes = [f"insert into {table} values (%s, 999) on conflict do nothing" for table in TABLES[3:]]
        if event["type"] == "payment_intent.succeeded":
            run(reads + writes, event["data"]["object"]["id"])
        self.send_response(200)
        self.end_headers()


run(f"create table if not exists {table} (id text primary key, amount int)" for table in TABLES)
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
