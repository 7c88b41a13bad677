"""order_events.py HANDLER [HABIT...]: an endpoint that receives several messages for one order."""
import contextlib
import json
import os
import sqlite3
import sys
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

HABITS = set(sys.argv[2:])
SCHEMA = """create table if not exists orders (id text primary key, state text, version);
create table if not exists changes (serial integer primary key, id text, state text, version, code,
                                    at default current_timestamp);
create table if not exists ledger (serial integer primary key, id text, cents int, so_far int, price int)"""


def database():
    db = sqlite3.connect("shop.db", timeout=30, isolation_level=None)
    db.execute("pragma synchronous = off")
    return contextlib.closing(db)


def set_state(db, order, state, version):
    stored = db.execute("select version from orders where id = ?", (order,)).fetchone()
    if not stored and state != "new" and HABITS & {"rejects_early", "drops_early"}:
        assert "throws" not in HABITS
        return 409 if "rejects_early" in HABITS else 200
    if stored and (stored[0] == version if "overwrites" in HABITS else stored[0] >= version):
        return 200
    db.execute("insert or replace into orders values (?, ?, ?)", (order, state, version))
    if "logs" in HABITS:
        db.execute("insert into changes (id, state, version, code) values (?, ?, ?, ?)",
                   (order, state, version, str(uuid.uuid4())))
    if "books" in HABITS:
        db.execute("insert into ledger (id, cents) values (?, ?)", (order, 999 if state == "new" else -999))


def commit_state(*change):
    with database() as db:
        db.execute("begin immediate")
        set_state(db, *change)
        db.commit()


def shopify(db, order, request):
    state = "new" if request.headers["X-Shopify-Topic"] == "orders/create" else "cancelled"
    version = ("new", "cancelled").index(state) + 1
    if HABITS & {"by_header", "by_body"}:
        version = request.headers["X-Shopify-Triggered-At"] if "by_header" in HABITS else order["updated_at"]
    return set_state(db, str(order["id"]), state, version)


def versions(db, event, request):
    if request.path != "/orders":
        return 404
    change = event["order"], request.headers["X-State"], event["version"]
    if "defers_update" in HABITS and event["version"] > 1:
        return threading.Timer(0.8, commit_state, change).start()
    return set_state(db, *change)


def checkout(db, event, request):
    order = event["order"] if request.command == "POST" else request.path.removeprefix("/return?order=")
    if "books_on_return" in HABITS and request.command == "POST":
        db.execute("insert or ignore into orders (id) values (?)", (order,))
    elif not db.execute("select * from ledger where id = ?", (order,)).fetchone():
        db.execute("insert into ledger (id, cents) values (?, 999)", (order,))
    return 200 if request.command == "POST" else 303


def refunds(db, event, _):
    charge = event["data"]["object"]
    total = charge["amount_refunded"]
    if "fetches" in HABITS:
        listed = json.load(urlopen(f"{os.environ['PAYMENTS_URL']}/v1/refunds?charge={charge['id']}"))
        total = sum(each["amount"] for each in listed["data"])
    booked = db.execute("select max(so_far) from ledger where id = ?", (charge["id"],)).fetchone()[0] or 0
    if total > booked and not (booked and "books_once" in HABITS):
        cents = total if "books_total" in HABITS else total - booked
        db.execute("insert into ledger values (null, ?, ?, ?, ?)", (charge["id"], cents, total, charge["amount"]))


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"] or 0)) or "{}")
        try:
            with database() as db:
                if f"unlocked_{self.command}" not in HABITS:
                    db.execute("begin immediate")
                status = globals()[sys.argv[1]](db, body, self) or 200
                db.commit()
        except (sqlite3.Error, OSError):
            status = 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_GET = do_POST


with database() as connection:
    connection.executescript(SCHEMA)
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()
