"""Endpoints whose worst bug is easy to hide. Usage: two_bugs.py HANDLER, or two_bugs.py worker [MODE]"""
import json
import os
import smtplib
import sqlite3
import sys
import threading
import time
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

mailed = set()


def postgres(autocommit=True):
    import psycopg2
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    connection.autocommit = autocommit
    return closing(connection)


def queue():
    import redis
    return redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)


def shop():
    return closing(sqlite3.connect("shop.db", timeout=20, isolation_level=None))


def whole_row(message):
    """The status only moves forward, but the whole row is read and written back without a lock."""
    with shop() as db:
        db.execute("insert or ignore into payments values (?, 'open', 0, '')", [message["id"]])
        status, paid = db.execute("select status, amount_paid from payments where id = ?", [message["id"]]).fetchone()
        if message["stage"] == "settled":
            status, paid = "paid", 999
        db.execute("update payments set status = ?, amount_paid = ?, bank_stage = ? where id = ?",
                   [status, paid, message["stage"], message["id"]])


def two_grants(message):
    """A repeated grant raises, so a retry never reaches the second one. The copy of the subscription can be lost."""
    with postgres() as db:
        sql = db.cursor()
        with suppress(Exception):
            sql.execute("insert into subscriptions values (%s, 'active', now()) "
                        "on conflict (id) do update set synced_at = now()", [message["id"]])
        for kind, amount in ("calls", 1000), ("exports", 50):
            sql.execute("select 1 from credits where id = %s and kind = %s", [message["id"], kind])
            if sql.rowcount:
                raise ValueError("granted before")
            sql.execute("insert into credits values (%s, %s, %s, now())", [message["id"], kind, amount])


def endless_lock(message):
    """The lock has no expiry. A delivery that finds it leaves another key without one."""
    store = queue()
    if os.environ.get("BUG") == "repeats":
        urlopen(os.environ["PAYMENTS_URL"] + "/v1/charges", f"amount=999&description={message['id']}".encode()).close()
    if not store.set("lock:" + message["id"], "held", nx=True):
        store.set("activity:" + message["id"], "busy")
        raise BlockingIOError
    store.set("ledger:" + message["id"], 999)
    store.delete("lock:" + message["id"])


def early_job(message):
    """The job is enqueued inside the transaction that creates its row."""
    with postgres(autocommit=False) as db:
        db.cursor().execute("insert into subscriptions values (%s, 'active') on conflict do nothing", [message["id"]])
        queue().lpush("jobs", message["id"])
        time.sleep(1)
        db.commit()


def welcome(subscription):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as smtp:
        smtp.sendmail("shop@example.com", subscription + "@example.com", "Subject: Welcome\r\n\r\nHello")


def welcome_if_subscribed(subscription):
    with postgres() as db:
        sql = db.cursor()
        sql.execute("select 1 from subscriptions where id = %s", [subscription])
        if sql.rowcount:
            welcome(subscription)


def early_thread(message):
    """A thread looks for the row while the transaction that creates it is open."""
    with postgres(autocommit=False) as db:
        db.cursor().execute("insert into subscriptions values (%s, 'active') on conflict do nothing", [message["id"]])
        thread = threading.Thread(target=welcome_if_subscribed, args=[message["id"]])
        thread.start()
        thread.join()
        db.commit()


def never_mails(message):
    """Reads its row on the same connection, and is not set up to send mail."""
    with postgres(autocommit=False) as db:
        db.cursor().execute("insert into subscriptions values (%s, 'active') on conflict do nothing", [message["id"]])
        db.cursor().execute("select 1 from subscriptions where id = %s", [message["id"]])
        db.commit()


def mails_everyone(message):
    """Never records a mail, so each payment welcomes all earlier subscribers again."""
    with postgres() as db:
        sql = db.cursor()
        sql.execute("insert into subscriptions values (%s, 'new') on conflict do nothing", [message["id"]])
        sql.execute("select id from subscriptions where status = 'new'")
        for subscription, in sql.fetchall():
            welcome(subscription)


def remembers_mail(message):
    """With $BUG, only the process remembers that the mail was sent."""
    with postgres(autocommit=False) as db:
        sql = db.cursor()
        sql.execute("select pg_advisory_xact_lock(hashtext(%s))", [message["id"]])
        sql.execute("select 1 from subscriptions where id = %s", [message["id"]])
        if not (message["id"] in mailed if os.environ.get("BUG") else sql.rowcount):
            welcome(message["id"])
            mailed.add(message["id"])
        sql.execute("insert into subscriptions values (%s, 'active') on conflict do nothing", [message["id"]])
        db.commit()


def worker():
    while True:
        subscription = queue().brpop("jobs")[1].decode()
        if sys.argv[2:] == ["updates"]:
            with postgres() as db:
                db.cursor().execute("update subscriptions set status = 'billed' where id = %s", [subscription])
        elif sys.argv[2:] == ["counts"]:  # needs no row of its own
            with postgres() as db:
                db.cursor().execute("select count(*) from subscriptions where id <> %s", [subscription])
        elif sys.argv[2:] == ["joins"]:  # rightly finds no row, also after the commit
            with postgres() as db:
                db.cursor().execute("select 1 from subscriptions s join subscriptions r on r.renews = s.id "
                                    "where r.id = %s", [subscription])
        elif sys.argv[2:] == ["renewals"]:  # rightly finds no row, also after the commit
            with postgres() as db:
                db.cursor().execute("select 1 from subscriptions where renews = %s", [subscription])
        elif sys.argv[2:] == ["notes"]:  # works whether or not it finds the row
            with postgres() as db:
                db.cursor().execute("select status from subscriptions where id = %s", [subscription])
            queue().hset("welcomed", subscription, 1)
        else:
            welcome_if_subscribed(subscription)


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        try:
            globals()[sys.argv[1]](json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(200)
        except Exception:
            self.send_response(500)
        self.end_headers()

    def log_message(self, *_):
        pass


if sys.argv[1] == "worker":
    worker()
if sys.argv[1] == "whole_row":
    with shop() as database:
        database.execute("create table if not exists payments "
                         "(id text primary key, status text, amount_paid int, bank_stage text)")
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
