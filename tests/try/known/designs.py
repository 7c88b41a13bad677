"""A webhook endpoint with one design for each name in DESIGNS. Usage: designs.py DESIGN"""
import json
import os
import smtplib
import sqlite3
import sys
import threading
import urllib.error
import urllib.request
import uuid
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

SCHEMA = """
create table if not exists orders (id text primary key, status text, access_until text, deliveries int default 0,
                                   updated_at text, last_error text);
create table if not exists outbox (order_id text, type text, payload text);
create table if not exists audit_log (order_id text, action text, at text);
create table if not exists webhook_events (event_id text primary key, order_id text);
create table if not exists payout_queue (order_id text, amount int);
create table if not exists letters (order_id text primary key, status text);
create table if not exists print_runs (order_id text);
create table if not exists tutoring_sessions (order_id text, minutes int);
create table if not exists wallets (order_id text primary key, balance int);
create table if not exists payment_attempts (order_id text, outcome text);
"""
DESIGNS = {}


def design(function):
    DESIGNS[function.__name__] = function


def sql(*statements):
    """Runs the statements in one transaction, and returns the number of rows that the first one changed."""
    with closing(sqlite3.connect("shop.db", timeout=10)) as database, database:
        return [database.execute(text, values).rowcount for text, *values in statements][0]


def charge(order, **fields):
    body = json.dumps({"order": order, "amount": 999, **fields}).encode()
    request = urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, {"Idempotency-Key": order})
    urllib.request.urlopen(request).close()


def paid(order):
    return "insert or ignore into orders (id, status) values (?, 'paid')", order


@design
def broken_day_pass(order, event):  # each redelivery adds another 12 hours
    charge(order)
    extend = "update orders set access_until = datetime(coalesce(access_until, 'now'), '+12 hours') where id = ?"
    sql(paid(order), (extend, order))


@design
def broken_outbox_recipient(order, event):  # a retry queues the shipment without its address
    is_first = sql(("insert or ignore into orders (id, status) values (?, 'paid')", order))
    charge(order)
    payload = json.dumps({"order": order, "ship_to": "main street" if is_first else "unknown"})
    sql(("insert into outbox select ?, 'ship', ? where not exists (select 1 from outbox where order_id = ?)",
         order, payload, order))


@design
def broken_charge_account(order, event):  # a retry books the charge on another cost centre
    is_first = sql(paid(order))
    with closing(sqlite3.connect("shop.db", timeout=10)) as database:
        if database.execute("select 1 from orders where id = ? and updated_at is not null", (order,)).fetchone():
            return
    try:
        charge(order, metadata={"cost_centre": "4711" if is_first else "9999"})
    except urllib.error.HTTPError as error:
        if error.code not in (400, 422):
            raise
    sql(("update orders set updated_at = datetime('now') where id = ?", order))


@design
def broken_print_runs(order, event):  # prints the ticket again at each redelivery
    charge(order)
    sql(paid(order), ("insert into print_runs values (?)", order))


@design
def broken_status(order, event):  # a crash leaves the order in "paying"
    if sql(("insert or ignore into orders (id, status) values (?, 'paying')", order)):
        charge(order)
        sql(("update orders set status = 'paid' where id = ?", order))


@design
def broken_paid_first(order, event):  # a declined card still gets the order
    try:
        charge(order)
    except urllib.error.HTTPError as error:
        if error.code != 402:
            raise
    sql(paid(order))


@design
def broken_payout_queue(order, event):  # each delivery adds a job
    sql(paid(order), ("insert into payout_queue values (?, 999)", order))


@design
def broken_csv(order, event):  # each delivery adds a line
    charge(order)
    with open("to_ship.csv", "a") as file:
        file.write(order + ",1\n")


@design
def broken_counter_file(order, event):  # each delivery raises a number in a file
    charge(order)
    total = int(Path("total").read_text() or 0) if Path("total").exists() else 0
    Path("total").write_text(str(total + 999))


@design
def broken_invoice_files(order, event):  # each delivery writes an invoice with the next number
    charge(order)
    Path("invoices").mkdir(exist_ok=True)
    Path("invoices", f"{len(os.listdir('invoices'))}.pdf").write_text(order)


@design
def broken_unseen_work(order, event):  # only the record is visible, and a crash after it loses the work
    if sql(("insert or ignore into webhook_events values (?, ?)", order, order)):
        with open(Path(os.environ["TMPDIR"], "to_ship.log"), "a") as file:
            file.write(order + "\n")


@design
def broken_spool(order, event):  # each delivery adds a payout to a file outside the project
    sql(paid(order))
    with open(Path(os.environ["TMPDIR"], "payouts.csv"), "a") as file:
        file.write(order + ",999\n")


@design
def broken_spooled_files(order, event):  # each delivery leaves a new file there
    sql(paid(order))
    Path(os.environ["TMPDIR"], f"payout-{uuid.uuid4().int}").write_text(order)


@design
def correct_json_log(order, event):
    sql(paid(order))
    with open("app.jsonl", "a") as file:
        file.write(json.dumps({"received": order}) + "\n")


@design
def correct_named_pipe(order, event):
    charge(order)
    if not os.path.exists("pipe"):
        os.mkfifo("pipe")
    os.close(os.open("pipe", os.O_RDWR))


@design
def broken_flush_all(order, event):  # each request sends all waiting mails, without a common lock
    sql(("insert or ignore into letters values (?, 'waiting')", order))
    with closing(sqlite3.connect("shop.db", timeout=10)) as database:
        waiting = database.execute("select order_id from letters where status = 'waiting'").fetchall()
    for (each,) in waiting:
        with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as smtp:
            smtp.sendmail("shop@example.com", each + "@example.com", f"Subject: Receipt {each}\r\n\r\nThanks")
        sql(("update letters set status = 'sent' where order_id = ?", each))


@design
def correct_receipt_file(order, event):
    charge(order)
    Path("receipts").mkdir(exist_ok=True)
    Path("receipts", order + ".txt").write_text(str(uuid.uuid4()))
    with open("shop.log", "a") as log:
        log.write(f"handled {order}\n")


@design
def correct_audit(order, event):
    sql(("insert into audit_log values (?, 'received', datetime('now'))", order))
    charge(order)
    sql(paid(order), ("update orders set updated_at = datetime('now') where id = ?", order))


@design
def correct_inbox(order, event):
    charge(order)
    sql(("insert or ignore into webhook_events values (?, ?)", event, order), paid(order))


@design
def correct_attempts(order, event):
    sql(("insert or ignore into orders (id, status) values (?, 'pending')", order))
    try:
        charge(order)
    except OSError as error:
        sql(("insert into payment_attempts values (?, 'failed')", order),
            ("update orders set last_error = ? where id = ?", str(error), order))
        raise
    sql(("insert into payment_attempts values (?, 'ok')", order),
        ("update orders set status = 'paid' where id = ?", order))


@design
def correct_outbox(order, event):
    charge(order)
    payload = json.dumps({"order": order, "message": str(uuid.uuid4())})
    sql(paid(order), ("insert into outbox values (?, 'order.paid', ?)", order, payload))


@design
def correct_counter(order, event):
    charge(order)
    sql(paid(order), ("update orders set deliveries = deliveries + 1 where id = ?", order))


@design
def correct_failed_status(order, event):
    sql(("insert or ignore into orders (id, status) values (?, 'pending')", order))
    try:
        charge(order)
    except urllib.error.HTTPError as error:
        if error.code != 402:
            raise
        return sql(("update orders set status = 'failed' where id = ?", order))
    sql(("update orders set status = 'paid' where id = ?", order))


@design
def broken_tutoring_sessions(order, event):  # each delivery books a session
    sql(paid(order), ("insert into tutoring_sessions values (?, 60)", order))


@design
def broken_parking_hours(order, event):  # each delivery adds two hours
    extend = "update orders set access_until = datetime(coalesce(access_until, 'now'), '+2 hours') where id = ?"
    sql(paid(order), (extend, order))


@design
def broken_timer(order, event):  # a crash loses the timer that ships the order
    charge(order)
    threading.Timer(10, sql, [paid(order)]).start()


@design
def correct_timer(order, event):  # the timer only looks for work that is already stored
    charge(order)
    sql(("insert or ignore into orders (id, status) values (?, 'pending')", order))


def ship_pending():
    sql(("update orders set status = 'shipped' where status = 'pending'",))
    threading.Timer(10, ship_pending).start()


@design
def broken_unended_line(order, event):  # each delivery appends the order, without a line break
    charge(order)
    with open("to_ship.txt", "a") as file:
        file.write(order + ";")


@design
def broken_lettered_files(order, event):  # each delivery writes a file with a new name of letters
    charge(order)
    Path("labels").mkdir(exist_ok=True)
    Path("labels", "x" * (len(os.listdir("labels")) + 1)).write_text(order)


def credit_once(order, seconds):
    import redis
    script = "if redis.call('set', KEYS[1], 1, 'nx', 'ex', ARGV[1]) then redis.call('incrby', KEYS[2], 100) end"
    redis.Redis.from_url(os.environ["REDIS_URL"]).eval(script, 2, "seen:" + order, "credits:" + order, seconds)


@design
def broken_short_key(order, event):
    credit_once(order, 60)


@design
def broken_key_of_a_day(order, event):
    credit_once(order, 86400)


@design
def correct_key_of_a_week(order, event):
    credit_once(order, 7 * 86400)


@design
def broken_short_key_beside_cache(order, event):
    import redis
    credit_once(order, 60)
    redis.Redis.from_url(os.environ["REDIS_URL"]).set("order:" + order, "paid", ex=86400)


@design
def broken_expiring_total(order, event):  # the total expires too, but it is older than the payment
    import redis
    script = ("if redis.call('set', KEYS[1], 1, 'nx', 'ex', 60) then "
              "redis.call('incrby', 'revenue', 500) redis.call('expire', 'revenue', 172800) end")
    redis.Redis.from_url(os.environ["REDIS_URL"]).eval(script, 1, "seen:" + order)


@design
def correct_cached_order(order, event):  # the key is only a cache
    import redis
    store = redis.Redis.from_url(os.environ["REDIS_URL"])
    if not store.exists("seen:" + order):
        sql(("insert or ignore into wallets values (?, 100)", order))
        store.set("seen:" + order, 1, ex=600)


@design
def broken_lost_publish(order, event):  # a crash after the commit loses the message
    import redis
    if sql(paid(order)):
        redis.Redis.from_url(os.environ["REDIS_URL"]).publish("ship", order)


@design
def broken_flushed_redis(order, event):  # each start empties Redis
    credit_once(order, 7 * 86400)


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            if event["type"] == "payment_intent.succeeded":
                DESIGNS[sys.argv[1]](event["data"]["object"]["metadata"]["order_id"], event["id"])
            self.send_response(200)
        except Exception:
            self.send_response(500)
        self.end_headers()

    def log_message(self, *_):
        pass


with closing(sqlite3.connect("shop.db")) as database:
    database.executescript(SCHEMA)
if sys.argv[1] == "correct_timer":
    threading.Timer(10, ship_pending).start()
if sys.argv[1] == "broken_flushed_redis":
    __import__("redis").Redis.from_url(os.environ["REDIS_URL"]).flushdb()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
