"""Broken endpoints whose causes only the evidence tells apart: causes.py DESIGN. The body is the payment's ID."""
import functools
import json
import os
import sys
import threading
import time
import uuid
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

import psycopg2


def connect():
    return closing(psycopg2.connect(os.environ["DATABASE_URL"]))


def alone(sql, *values):
    with connect() as database, database.cursor() as cursor:
        database.autocommit = True
        cursor.execute(sql, values)
        return cursor.fetchall() if cursor.description else cursor.rowcount


def post(path, body, key=None):
    headers = {"Idempotency-Key": key} if key else {}
    urlopen(Request(os.environ["PAYMENTS_URL"] + path, json.dumps(body).encode(), headers)).close()


def charge(order, key=None):
    post("/v1/charges", {"order": order, "amount": 499}, key or order)


def changing_key(order):
    charge(order, order + ":" + uuid.uuid4().hex)


@functools.cache
def log_in():
    post("/app/installations/1/access_tokens", {})


def comments(order):
    log_in()
    post("/issues/comments", {"body": order})


def marks_in_finally(order):
    if not alone("select from seen where id = %s", order):
        try:
            charge(order)
        finally:
            alone("insert into seen values (%s)", order)


def credits_outside(order):
    with connect() as database, database, database.cursor() as cursor:
        cursor.execute("insert into seen values (%s) on conflict do nothing", [order])
        if cursor.rowcount:
            alone("insert into credits values (%s)", order)


def credits_after_intent(order):
    alone("insert into intents values (%s) on conflict do nothing", order)
    charge(order)
    alone("insert into credits values (%s)", order)


def credits_other_amount(order):
    is_first = alone("insert into seen values (%s) on conflict do nothing", order)
    alone("insert into bonuses values (%s, %s) on conflict do nothing", order, 499 if is_first else 999)


def parent_then_child(order):
    if (order,) not in alone("select id from subscriptions"):
        alone("insert into subscriptions values (%s)", order)
        alone("insert into credits values (%s)", order)


def abandons_row(order):
    alone("insert into outbox values (%s, 'pending') on conflict do nothing", order)


def relay():
    while True:
        time.sleep(0.1)
        for (order,) in alone("select id from outbox where status = 'pending'"):
            alone("update outbox set status = 'sending' where id = %s", order)
            charge(order)
            alone("update outbox set status = 'sent' where id = %s", order)


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            globals()[sys.argv[1]](self.rfile.read(int(self.headers["Content-Length"])).decode())
            self.send_response(204)
        except (OSError, psycopg2.Error):
            self.send_response(500)
        self.end_headers()


alone("create table if not exists seen (id text primary key); create table if not exists credits (id text);"
      "create table if not exists intents (id text primary key);"
      "create table if not exists subscriptions (id text primary key);"
      "create table if not exists bonuses (id text primary key, amount int);"
      "create table if not exists outbox (id text primary key, status text)")
if sys.argv[1] == "abandons_row":
    threading.Thread(target=relay).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
