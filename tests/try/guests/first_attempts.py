"""first_attempts.py HANDLER: endpoints with the habits of real applications. `two_writes` is a Lambda handler."""
import hashlib
import hmac
import json
import os
import smtplib
import socket
import sqlite3
import sys
import threading
import time
import urllib.request
from contextlib import closing, nullcontext
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

RELEASES = "https://api.github.com/repos/ackboard/shop/releases"
lock, pool, loaded = threading.Lock(), threading.Semaphore(3), []
with open("starts", "a") as starts:
    starts.write(".")


def sql(*statements, key=None):
    import psycopg2
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db, db.cursor() as cursor:
        for text in statements:
            cursor.execute(text, {"key": key})
        return cursor.description and cursor.fetchall()


def call(url, body=None, method=None, **headers):
    url = os.environ["PAYMENTS_URL"] + url if url.startswith("/") else url
    request = urllib.request.Request(url, body and json.dumps(body).encode(), headers, method=method)
    return json.load(urllib.request.urlopen(request))


def charge(order, **more):
    call("/v1/charges", {"order": order, "amount": 999, **more}, **{"Idempotency-Key": order})


def books(event):
    if event["type"] == "payment_intent.succeeded":
        sql("insert into ledger values (%(key)s) on conflict do nothing", key=event["data"]["object"]["id"])


reads_later = migrates = books


def recreates(event):
    """Books each copy, or with UPDATES needs the row of --setup."""
    sql("update ledger set is_paid = true where payment = %(key)s" if "UPDATES" in os.environ
        else "insert into ledger (payment) values (%(key)s)", key=event["data"]["object"]["id"])


def stores_object(event):
    subject = event["data"]["object"]
    sql(f"update orders set state = 'paid', info = %(key)s where id = '{subject['id']}'", key=json.dumps(subject))


def send_mail(order):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as server:
        server.sendmail("shop@example.com", "buyer@example.com", f"Subject: Paid {order}\r\n\r\nThank you.")
    sql("update receipts set status = 'sent' where payment = %(key)s", key=order)


def mails_after_commit(event):
    order = event["data"]["object"]["id"]
    if sql("with new as (insert into ledger values (%(key)s) on conflict do nothing returning id) "
           "insert into receipts (payment) select id from new returning 1", key=order):
        send_mail(order)


def sweep():
    for order, in sql("select payment from receipts where status = 'queued' and at < now() - interval '1 h'"):
        send_mail(order)


def two_writes(event, _):
    for record in event["Records"]:
        order = json.loads(record["body"])["id"]
        charge(order)
        sql("insert into ledger values (%(key)s) on conflict do nothing", key=order)


def uses_everything(event):
    import psycopg
    order = event["data"]["object"]["id"]
    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as db:
        with db.pipeline():
            db.execute("select id from ledger where id = %s", [order])
            db.execute("insert into ledger values (%s), (%s)", [order, os.environ["API_TOKEN"]])
        try:
            db.execute("select id from users where password = %s", ["hunter2"])
        except psycopg.Error:
            pass
    with socket.create_connection((os.environ["REDIS_HOST"], int(os.environ["REDIS_PORT"]))) as redis:
        redis.sendall(f"*2\r\n$3\r\nGET\r\n${len(order)}\r\n{order}\r\n".encode())
        redis.recv(100)
    call("/v1/refunds?payment_intent=" + order)
    charge(order, password="hunter2")
    return {"access_token": "hunter2"}


def uses_sqlite(event):
    order = event["data"]["object"]["id"]
    with closing(sqlite3.connect("shop.db", isolation_level=None)) as db:
        db.row_factory = sqlite3.Row
        db.execute("create table if not exists notes (id, text)")
        assert db.execute("select text from notes where id = ?", [order]).fetchone() is None
        call("/v1/refunds?payment_intent=" + order)
        db.cursor().execute("insert into notes values (?, 'a'), (?, ?)", [order, order, "hunter2"])
        assert [row["text"] for row in db.execute("select * from notes")] == ["a", "hunter2"]
        query = 'select 1 from notes where text in (?2, lower("hunter2")) and id = ?1'
        db.execute(query, [order, "hunter2"]).fetchall()
        db.execute("select id from users")


def empties_cart(event):
    with closing(sqlite3.connect("shop.db")) as db, db:
        for text in "insert into orders select id from carts where id = ?", "delete from carts where id = ?":
            db.execute(text, [event["data"]["object"]["id"]])


def keeps_last_payment(event):
    order = event["data"]["object"]["id"]
    charge(order)
    sql("insert into subscriptions values (1, %(key)s) on conflict (customer) do update set payment = %(key)s",
        key=order)


def follows_refund(event):
    subject = event["data"]["object"]
    assert call("/v1/checkout/sessions?payment_intent=" + subject["payment_intent"])["data"]
    [refund] = call("/v1/refunds?charge=" + subject["id"])["data"]
    current = call(f"/v1/charges/{subject['id']}?expand[]=refunds")
    assert (current["refunds"]["data"], current["refunds"]["total_count"], current["dispute"]) == ([refund], 1, None)
    charge(refund["id"])


def refunds_more(event):
    charge_id = event["data"]["object"]["id"]
    assert "refunds" not in call("/v1/charges/" + charge_id)
    call("/v1/refunds", {"charge": charge_id, "amount": 5})
    return [each["amount"] for each in call(f"/v1/charges/{charge_id}?expand[]=refunds")["refunds"]["data"]]


def only_returns_token(_):
    return {"access_token": "hunter2"}


def follows_subscription(event):
    customer = call(f"/v1/customers/{event['data']['object']['customer']}?expand[]=subscriptions")
    charge(customer["subscriptions"]["data"][0]["id"])


def keeps_one_draft(_):
    with lock if "LOCKS" in os.environ else nullcontext():
        drafts = call(RELEASES)
        if drafts:
            call(f"{RELEASES}/{drafts[0]['id']}", {"body": "changes"}, "PATCH")
        else:
            call(RELEASES, {"body": "changes"})


def loads_lazily(event):
    if not loaded:
        loaded.append(time.sleep(11))
    books(event)


def exhausts_pool(event):
    with pool:
        time.sleep(0.3)
        with pool:
            charge(event["data"]["object"]["id"])


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        event, status, body = json.loads(self.rfile.read(int(self.headers["Content-Length"]))), 200, b""
        compact = json.dumps(event, separators=(",", ":")).encode()
        signature = "sha256=" + hmac.new(os.environ["WEBHOOK_SECRET"].encode(), compact, hashlib.sha256).hexdigest()
        try:
            assert self.headers.get("X-Hub-Signature-256", signature) == signature
            body = json.dumps(globals()[sys.argv[1]](event) or {}).encode()
        except Exception:
            status = 500
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)
        if sys.argv[1] == "reads_later":
            sql("select id from ledger where id = %(key)s", key=event["data"]["object"]["id"])


if __name__ == "__main__":
    if sys.argv[1] == "sweep":
        sys.exit(sweep())
    if sys.argv[1] == "recreates":
        sql("drop table if exists ledger", "create table ledger (id serial primary key, payment text, is_paid boolean)")
    if sys.argv[1] == "migrates":
        sql("create table if not exists ledger (id text primary key)")
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
