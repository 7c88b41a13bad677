"""Webhook endpoints: members.py HANDLER. Each is correct unless BUG is set."""
import json
import os
import smtplib
import sys
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

BUG = os.environ.get("BUG")


def connect():
    return closing(psycopg2.connect(os.environ["DATABASE_URL"]))


def extend(purchase):
    """The mail names only the account. The bug is a missing lock on that account."""
    with connect() as db, db, db.cursor() as sql:
        sql.execute("update purchases set paid = true where id = %s and not paid returning account", (purchase,))
        for (account,) in sql.fetchall():
            sql.execute("select days from accounts where id = %s" + ("" if BUG else " for update"), (account,))
            sql.execute("update accounts set days = %s where id = %s", (sql.fetchone()[0] + 30, account))
            with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as server:
                server.sendmail("shop@example.com", [f"{account}@example.com"], "Subject: 30 more days\r\n\r\nHello")


def price(payment):
    """One statement reads all settings. With the bug, the fourth counts as 0 if its read fails."""
    amount = 999
    with connect() as db, db.cursor() as sql:
        db.autocommit = True
        for name in ("fee", "tax", "rounding", "bonus", "discount"):
            with suppress(psycopg2.Error if BUG and name == "bonus" else ()):
                sql.execute("select value from settings where name = %s", (name,))
                amount += sql.fetchone()[0]
        sql.execute("insert into ledger values (%s, %s) on conflict do nothing", (payment, amount))


def store(payment):
    """BUG is a text of the errors of Redis that it ignores."""
    import redis
    with redis.Redis.from_url(os.environ["REDIS_URL"]) as client:
        try:
            if not client.exists("order:" + payment):
                client.set("credit:" + payment, 999)
                client.pipeline().set("points:" + payment, 50).set("order:" + payment, "paid").execute()
        except redis.RedisError as error:
            if not BUG or BUG not in f"{type(error).__name__}: {error}":
                raise


def defer(payment):
    """With BUG=unqueued, a task that Redis refuses is ignored."""
    with suppress(Exception if BUG == "unqueued" else ()):
        tasks.pay.delay(payment)


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        event, status = json.loads(self.rfile.read(int(self.headers["Content-Length"]))), 200
        try:
            if event["type"] == "payment_intent.succeeded":
                globals()[sys.argv[1]](event["data"]["object"]["metadata"]["order_id"])
        except Exception as error:
            print(repr(error), flush=True)
            status = 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


if sys.argv[1] == "defer":
    import tasks
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever(600)
