"""A ticket shop's webhook with the shape of a large Django view. It is correct unless BUG names some bugs.

START is the processor time of a start in seconds, and ORM that of building one query in milliseconds.
With LAZY=1, the very first payment creates a shared row. COUNTER names a file whose 8 bytes count the statements.
"""
import json
import mmap
import os
import smtplib
import threading
import time
import urllib.request
import uuid
from contextlib import closing, contextmanager, nullcontext, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

BUGS = set(os.environ.get("BUG", "").split(","))
ORM = float(os.environ.get("ORM", 0.5)) / 1000
INSTANCE = uuid.uuid4().hex
SHIPPING_LOCK = threading.Lock()
SHARED_CONTEXT = {}
COUNTER = os.open(os.environ["COUNTER"], os.O_RDWR) if "COUNTER" in os.environ else -1
STATEMENTS = memoryview(mmap.mmap(COUNTER, 8)).cast("Q")


def compute(seconds):
    end = time.thread_time() + seconds
    while time.thread_time() < end:
        sum(range(1000))


def careless(bug):
    return suppress(psycopg2.Error) if bug in BUGS else nullcontext()


class Purchase:
    def __init__(self, connection, order, customer):
        self.cursor, self.order, self.customer, self.depth = connection.cursor(), order, customer, 0

    def sql(self, text, *values):
        compute(ORM)
        STATEMENTS[0] += 1
        self.cursor.execute(text, values)
        return [row[0] for row in self.cursor.fetchall()] if self.cursor.description else []

    def api(self, path, body=None, key=None):
        data, headers = body and json.dumps(body).encode(), {"Idempotency-Key": key} if key else {}
        with urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + path, data, headers)) as answer:
            return json.load(answer)

    def mail(self, recipient):
        with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "shop.test") as server:
            server.sendmail("shop@example.test", recipient, "Subject: Your tickets\r\n\r\nEnjoy.")

    @contextmanager
    def atomic(self):
        point = f"savepoint s{self.depth}" if self.depth else ""
        self.sql(point or "begin")
        self.depth += 1
        try:
            yield
        except Exception:
            self.sql(f"rollback to {point}" if point else "rollback")
            raise
        finally:
            self.depth -= 1
        self.sql(f"release {point}" if point else "commit")

    def settings(self, *names):
        return [self.sql("select value from settings where name = %s", name) for name in names]

    def rows(self, table):
        return self.sql(f"select amount from {table} where order_id = %s", self.order)

    def add(self, table, amount):
        self.sql(f"insert into {table} (order_id, amount) values (%s, %s)", self.order, amount)

    def status(self, locks=False):
        return self.sql("select status from orders where id = %s" + " for update" * locks, self.order)[0]

    def answers(self, item):
        return self.sql("select answer from answers where order_id = %s and item = %s", self.order, item)

    def cart(self):
        """Loads each relation with a query of its own."""
        items = self.sql("select item from positions where order_id = %s order by item", self.order)
        for item in items:
            self.sql("select price from items where id = %s", item)
            self.sql("select rate from tax_rules where item = %s", item)
            self.sql("select seat from seats where order_id = %s and item = %s", self.order, item)
            self.answers(item)
        self.rows("fees")
        return items

    def handle(self, intent):
        self.settings("domain", "locale", "timezone", "plugins", "maintenance")
        if os.environ.get("LAZY") and self.settings("account") == [[]]:
            self.sql("insert into settings values ('account', 'on') on conflict do nothing")
        self.api("/v1/payment_intents/" + intent if intent else "/v1/account")
        if not self.sql("select 1 from provider_refs where order_id = %s", self.order):
            with suppress(psycopg2.IntegrityError), self.atomic():
                self.sql("insert into provider_refs values (%s)", self.order)
        is_new = self.status() == "new"
        if not is_new and "done_too_early" in BUGS:
            return
        if is_new:
            self.pay()
        self.invoice()
        self.ship()
        self.notify()

    def pay(self):
        items = self.cart()
        has_loyalty = wants_meal = False
        with careless("swallowed_setting"):
            has_loyalty = self.settings("loyalty") == [["on"]]
        with careless("swallowed_read"):
            wants_meal = self.answers(2) == ["lunch"]
        self.settings("currency", "rounding")
        is_open = self.status() == "new"
        if self.rows("ledger") and is_open and "read_skew" in BUGS:
            self.add("vouchers", 999)  # it looks paid twice
        self.rows("fees")
        prefix = INSTANCE if "instance_key" in BUGS else "fee"
        self.api("/v1/charges", {"order": self.order, "amount": 999}, f"{prefix}-{self.order}")
        take_stock = "update stock set units = units - 1 where item = 1"
        if "outside_transaction" in BUGS:
            self.sql(take_stock)
        with self.atomic():
            if self.status(locks=True) != "new":
                return
            for item in items:
                self.sql("select units from stock where item = %s", item)
                with self.atomic():
                    self.add("tickets", 250)
            with careless("swallowed_savepoint"), self.atomic():
                self.rows("fees")
                self.add("vouchers", 5)
            lock = "" if "lost_update" in BUGS else " for update"
            balance = self.sql("select balance from customers where id = %s" + lock, self.customer)[0]
            self.rows("fees")
            self.sql("update customers set balance = %s where id = %s", balance + 999, self.customer)
            if has_loyalty:
                self.add("points", 10)
            if wants_meal:
                self.add("meals", 1)
            if "outside_transaction" not in BUGS:
                self.sql(take_stock)
            self.add("ledger", 999)
            self.sql("update orders set status = 'paid' where id = %s", self.order)

    def invoice(self):
        with self.atomic():
            self.status(locks="check_then_act" not in BUGS)
            if not self.rows("invoices"):
                self.settings("prefix", "layout", "logo")
                self.cart()
                self.add("invoices", 999)

    def ship(self):
        with SHIPPING_LOCK if "local_lock" in BUGS else nullcontext(), self.atomic():
            self.status(locks="local_lock" not in BUGS)
            if not self.rows("shipments"):
                self.add("shipments", 4)

    def notify(self):
        with self.atomic():
            if self.sql("select mailed from orders where id = %s for update", self.order)[0]:
                return
            context = SHARED_CONTEXT if "shared_variable" in BUGS else {}
            self.settings("sender", "footer")
            context["to"] = self.sql("select email from addresses where order_id = %s", self.order)[0]
            self.answers(1)
            recipient = context["to"]
            self.cart()
            self.mail(recipient)
            self.sql("update orders set mailed = true where id = %s", self.order)


def process(order, customer, intent):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as connection:
        connection.autocommit = True
        Purchase(connection, order, customer).handle(intent)


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        intent, status = event["data"]["object"], 200
        try:
            if event["type"] == "payment_intent.succeeded":
                process(intent["metadata"]["order_id"], intent["customer"], intent["id"])
        except Exception as error:
            print(repr(error))
            status = 500
        self.send_response(status)
        self.end_headers()

    def log_message(self, *_):
        pass


def serve():
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()


compute(float(os.environ.get("START", 3)))
if __name__ == "__main__":
    serve()
