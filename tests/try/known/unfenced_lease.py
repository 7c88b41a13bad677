"""Claims a payment for 4 s, and charges without a key. A handler that outlasts its claim charges a second time."""
import contextlib
import json
import os
import sqlite3
import time
import urllib.request

from shop import serve


def execute(statement, *values):
    with contextlib.closing(sqlite3.connect(os.environ["SHOP_DB"], timeout=10)) as database, database:
        return database.execute(statement, values).fetchall()


def handle(event):
    order = event["data"]["object"]["metadata"]["order_id"]
    if execute("select 1 from claims where id = ? and done", order):
        return 200
    if not execute("insert into claims values (?1, ?2 + 4, 0) on conflict do update set lease = ?2 + 4 "
                   "where lease < ?2 returning 1", order, time.time()):
        return 409
    body = json.dumps({"order": order, "amount": 999}).encode()
    urllib.request.urlopen(os.environ["PAYMENTS_URL"] + "/v1/charges", body).close()
    execute("update claims set done = 1 where id = ?", order)
    return 200


execute("create table if not exists claims (id text primary key, lease real, done int)")
serve(handle)
