"""Consumers with a bug that crashes alone do not show: real_bugs.py DESIGN broken|correct."""
import datetime
import json
import os
import signal
import socket
import sys
import threading
import time
import uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

BROKEN = sys.argv[2] == "broken"
LOCKS, OWNERS, STOPPING = {}, {}, threading.Event()
if sys.argv[1] == "draining":
    signal.signal(signal.SIGTERM, lambda *_: STOPPING.set())


@contextmanager
def transaction():
    import psycopg2

    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as database, database, database.cursor() as sql:
        yield sql


def is_new(sql, key):
    sql.execute("insert into seen values (%s) on conflict do nothing", (key,))
    return sql.rowcount == 1


def charge(body, headers, path="/v1/charges"):
    with urlopen(Request(os.environ["PAYMENTS_URL"] + path, json.dumps(body).encode(), headers)) as response:
        return response.status


def balance(payment, account="shop"):
    with transaction() as sql:
        if is_new(sql, payment["id"]):
            sql.execute("select cents from accounts where id = %s" + ("" if BROKEN else " for update"), (account,))
            sql.execute("update accounts set cents = %s where id = %s", (sql.fetchone()[0] + 999, account))


def wallet(payment):
    balance(payment, payment["customer"])


def renewal(invoice):
    with transaction() as sql:
        if is_new(sql, invoice["subscription" if BROKEN else "id"]):
            sql.execute("insert into credits values (%s)", (invoice["id"],))


def one_row_for_each_customer(payment):
    with transaction() as sql:
        sql.execute(
            "insert into seen values (%s) on conflict (id) do " + ("nothing" if BROKEN else "update set at = now()"),
            (payment["customer"],),
        )


def customer_lock(payment):
    lock = LOCKS.setdefault(payment["customer"], threading.Lock())
    if BROKEN and lock.locked() and OWNERS[payment["customer"]] != payment["id"]:
        return
    with lock:
        OWNERS[payment["customer"]] = payment["id"]
        charge({"payment": payment["id"]}, {"Idempotency-Key": payment["id"]})


def draining(payment):
    if not (BROKEN and STOPPING.is_set()):
        charge({"payment": payment["id"]}, {"Idempotency-Key": payment["id"]})


def wallet_key(payment):
    charge(
        {}, {"Idempotency-Key": payment["customer" if BROKEN else "id"]}, f"/v1/wallets/{payment['customer']}/credits"
    )


def date_key(payment):
    # Some settings of libfaketime break one of these two waits.
    time.sleep(0.001)
    threading.Event().wait(0.001)
    charge(
        {"payment": payment["id"]}, {"Idempotency-Key": payment["id"] + (str(datetime.date.today()) if BROKEN else "")}
    )


def expiring(payment):
    with transaction() as sql:
        sql.execute(
            "insert into seen values (%s) on conflict (id) do update set at = now() "
            "where seen.at < now() - interval %s",
            (payment["id"], "60 s" if BROKEN else "30 days"),
        )
        if sql.rowcount:
            sql.execute("insert into credits values (%s)", (payment["id"],))


def binary(payment):
    import psycopg

    with psycopg.connect(os.environ["DATABASE_URL"], autocommit=True) as database:
        try:
            database.execute("select %b", (uuid.UUID(payment["uuid"]),))
            database.execute("insert into seen values (%b::text) on conflict do nothing", (payment["number"],))
        except psycopg.Error:
            if not BROKEN:
                raise


def one_string(payment):
    import psycopg2

    with transaction() as sql:
        try:
            sql.execute(
                "insert into seen values (%(id)s);"
                + ("commit; begin;" if BROKEN else "")
                + "insert into credits values (%(id)s)",
                payment,
            )
        except psycopg2.errors.UniqueViolation:
            pass


def pooled_begin(payment):
    import psycopg2

    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as one, closing(
        psycopg2.connect(os.environ["DATABASE_URL"])
    ) as other:
        one.autocommit = other.autocommit = True
        one.cursor().execute("begin")
        sql = (other if BROKEN else one).cursor()
        if is_new(sql, payment["id"]):
            sql.execute("insert into credits values (%s)", (payment["id"],))
        one.cursor().execute("commit")


def reference(payment):
    print("token", os.environ.get("API_TOKEN"))
    charge({"metadata": {"order": payment["id"]}, "at": time.time()}, {})


def checkout(payment):
    charge({"reference": payment["id"], "at": time.time()}, {"Cko-Idempotency-Key": payment["id"]}, "/payments")


def paypal(payment):
    assert (
        charge({}, {"PayPal-Request-Id": payment["id"].ljust(109 if BROKEN else 108, "x")}, "/v2/checkout/orders")
        == 201
    )


def subscribed_redis(payment):
    with socket.create_connection(("127.0.0.1", int(os.environ["REDIS_PORT"]))) as server:

        def call(*words):
            server.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
            return server.recv(4096)

        call("HELLO", "3")
        call("SUBSCRIBE", "news")
        script = "return redis.call('SET', KEYS[1], 1, 'NX', 'EX', 3600)"
        if call("EVAL", script, "1", "seen:" + payment["id"]) == b"+OK\r\n":
            call("RPUSH", "credits", payment["id"])


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        signed_at = int(self.headers["Stripe-Signature"].split(",")[0][2:])
        assert abs(signed_at - time.time()) < 300
        globals()[sys.argv[1]](event["data"]["object"] if "data" in event else event)
        self.send_response(200)
        self.end_headers()


def credit(sql, body):
    if is_new(sql, json.loads(body)["id"]):
        sql.execute("insert into credits values (%(id)s)", json.loads(body))


def worker_shutdown(channel):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    for method, _, body in channel.consume("payments"):
        try:
            with transaction() as sql:
                credit(sql, body)
        except SystemExit:
            if BROKEN:
                channel.basic_ack(method.delivery_tag)
            raise
        channel.basic_ack(method.delivery_tag)


def worker_batch(channel):
    batch = []
    for method, _, body in channel.consume("payments", inactivity_timeout=0.1):
        if method:
            batch.append((method.delivery_tag, json.loads(body)["id"]))
        elif batch:
            with transaction() as sql:
                new = [payment for _, payment in batch if is_new(sql, payment)]
                if not BROKEN or len(new) == len(batch):
                    sql.executemany("insert into credits values (%s)", [(payment,) for payment in new])
            channel.basic_ack(batch[-1][0], multiple=True)
            batch = []


def worker_order(channel):
    for method, _, body in channel.consume("payments"):
        with transaction() as sql:
            condition = "" if BROKEN else " where orders.status <> 'paid'"
            sql.execute(
                "insert into orders values (%(id)s, %(status)s) on conflict (id) do update set status = excluded.status"
                + condition,
                json.loads(body),
            )
        channel.basic_ack(method.delivery_tag)


def worker_balance(channel):
    for method, _, body in channel.consume("payments"):
        balance(json.loads(body))
        channel.basic_ack(method.delivery_tag)


if sys.argv[1].startswith("worker_"):
    import pika

    queue = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    queue.queue_declare("payments", durable=True)
    queue.basic_qos(prefetch_count=10)
    globals()[sys.argv[1]](queue)
else:
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
