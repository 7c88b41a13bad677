"""purchases.py HANDLER [HABIT...]: endpoints for the several messages of a purchase. $BUG breaks each."""
import contextlib
import datetime
import json
import os
import smtplib
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

import psycopg2

BUG, HABITS = os.environ.get("BUG"), sys.argv[2:]


def is_new(db, table, *row):
    db.execute(f"insert into {table} values %s on conflict do nothing", (row,))
    return db.rowcount


def paid_after_created(db, event):
    """The bug needs the order: the payment then commits before its invoice."""
    order = event["id"]
    db.execute("select pg_advisory_xact_lock(hashtext(%s))", (order,))
    if event["type"] == "created":
        if is_new(db, "orders", order):
            db.execute("insert into invoices select * from payments where id = %s", (order,))
        return 200
    db.execute("select 1 from orders where id = %s", (order,))
    is_known = db.rowcount
    if not is_known and "rejects_early" in HABITS:
        return 409
    if is_new(db, "payments", order, 999) and is_known:
        if BUG:
            db.connection.commit()
        is_new(db, "invoices", order, 999)
        if "mails" in HABITS:
            with smtplib.SMTP("127.0.0.1", int(os.environ["SMTP_PORT"])) as server:
                server.sendmail("shop@example.com", f"{order}@example.com", "Subject: Invoice\n\nThank you.")


def early_discount(db, event):
    """Each message has its own statement for one table. The bug is that only the second one is retried."""
    if event["type"] == "paid":
        db.execute("insert into payments values (%s, 999) on conflict do nothing", (event["id"],))
    else:
        db.execute("insert into payments values (%s, -99) on conflict do nothing", (event["id"] + "-d",))


def closed_tab(db, event):
    """Only the browser completes the order, or makes up for the webhook's crash."""
    if not is_new(db, "received", event["id"], event["from"]):
        return
    if not is_new(db, "payments", event["id"], 999) and BUG == "browser_claims":
        return
    if BUG == "early_commit" or (BUG == "browser_claims" and event["from"] == "browser"):
        db.connection.commit()
    if BUG != "bug" or event["from"] == "browser":
        is_new(db, "orders", event["id"], "paid")


def advance(db, plan, status, stage, time):
    """The bug orders the events by their time."""
    is_new(db, "received", plan, status, time)
    db.execute("insert into plans values (%s, %s, %s) on conflict (id) do update"
               " set status = excluded.status, stage = excluded.stage where plans.stage < excluded.stage",
               (plan, status, time if BUG else stage))


def subscription(db, event):
    if event["type"].startswith("customer.subscription."):
        plan = event["data"]["object"]
        stage = ["incomplete", "active", "canceled"].index(plan["status"])
        advance(db, plan["id"], plan["status"], stage, event["created"])


def shopify(db, order):
    time = int(datetime.datetime.fromisoformat(order["updated_at"]).timestamp())
    advance(db, order["id"], order["financial_status"], int(order["financial_status"] == "paid"), time)


def refund(db, event):
    """The bug books the charge's event and the refund's event under different IDs."""
    subject = event["data"]["object"]
    if event["type"] == "charge.refunded" and not BUG:
        subject, = json.load(urlopen(f"{os.environ['PAYMENTS_URL']}/v1/refunds?charge={subject['id']}"))["data"]
    if event["type"] in ("charge.refunded", "refund.created") and is_new(db, "received", subject["id"], "stripe"):
        is_new(db, "invoices", subject["payment_intent"], -subject["amount"])


def extension(db, event):
    """Only the purchase's row names the account, and the bug does not lock that."""
    db.execute("update purchases set paid = true where id = %s and not paid returning account", (event["id"],))
    for account, in db.fetchall():
        db.execute("select days from accounts where id = %s" + ("" if BUG else " for update"), (account,))
        db.execute("update accounts set days = %s where id = %s", (db.fetchone()[0] + 30, account))


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.respond(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))

    def do_GET(self):
        self.respond({"id": self.path.removeprefix("/browser/"), "from": "browser"})

    def respond(self, event):
        try:
            with contextlib.closing(psycopg2.connect(os.environ["DATABASE_URL"], sslmode="disable")) as db, db:
                status = globals()[sys.argv[1]](db.cursor(), event) or 200
        except (psycopg2.Error, OSError):
            status = 200 if BUG and "early_discount" in sys.argv and event["type"] != "paid" else 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
