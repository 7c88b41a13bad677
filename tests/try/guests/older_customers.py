"""An endpoint that rewards the customers who were in its store before the trial, once for each delivery.

usage: older_customers.py sqlite|redis [safe]
"""
import json
import os
import smtplib
import socket
import sqlite3
import sys
import urllib.request
from contextlib import closing
from http.server import BaseHTTPRequestHandler, HTTPServer


def redis(*words):
    with socket.create_connection(("127.0.0.1", int(os.environ["CACHE_PORT"]))) as server:
        server.sendall("".join([f"*{len(words)}\r\n", *(f"${len(each)}\r\n{each}\r\n" for each in words)]).encode())
        return server.recv(1000).decode().split("\r\n")


def reward_in_redis(order):
    customer = redis("GET", "favorite")[1]
    if redis("SET", "seen:" + order, "1", "NX")[0] == "+OK" or "safe" not in sys.argv:
        redis("INCRBY", "credits:" + customer, "100")


def reward_in_sqlite(order):
    with closing(sqlite3.connect(os.environ.get("DATABASE_URL", "shop.db"), timeout=10)) as database, database:
        email, name, phone = database.execute("select email, name, phone from users").fetchone()
        if not database.execute("insert or ignore into orders values (?)", (order,)).rowcount and "safe" in sys.argv:
            return
        database.execute("update users set credits = credits + 100")
        database.execute("insert into rewards values (?, ?, ?, 'granted')", (order, email, f"Call {phone}"))
    if "SMTP_PORT" in os.environ:
        body = json.dumps({"order": order, "amount": 999, "currency": "usd", "customer": name}).encode()
        key = {"Idempotency-Key": f"{order} {email}"}
        urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, key)).read()
        with smtplib.SMTP("127.0.0.1", int(os.environ["SMTP_PORT"])) as mail:
            mail.sendmail("shop@shop.invalid", email, f"Subject: Hello {name.split()[0]}\n\n{order}")


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"])).decode()
        (reward_in_redis if sys.argv[1] == "redis" else reward_in_sqlite)(order)
        self.send_response_only(200)
        self.end_headers()


HTTPServer.request_queue_size = 128
HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
