"""Webhook endpoints with different stores: stores.py DESIGN. Most take the payment's ID as the body."""
import fcntl
import json
import os
import smtplib
import socket
import sqlite3
import ssl
import sys
import threading
import time
from collections import deque
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue
from urllib.error import HTTPError
from urllib.request import Request, urlopen


def lite():
    return closing(sqlite3.connect(os.environ["SHOP_DB"], isolation_level=None, timeout=10))


def marks(store, order):
    return store.execute("insert or ignore into seen values (?)", (order,)).rowcount


def sqlite_credit(order):
    with lite() as store:
        store.execute("insert into credits values (?)", (order,))


def sqlite_two_commits(order):
    with lite() as store:
        if marks(store, order):
            store.execute("insert into credits values (?)", (order,))


def sqlite_one_commit(order):
    with lite() as store:
        store.execute("begin immediate")
        if marks(store, order):
            store.execute("insert into credits values (?)", (order,))
        store.execute("commit")


def ignores_locked_database(order):
    try:
        sqlite_one_commit(order)
    except sqlite3.OperationalError as error:
        print(error)


def retries_locked_database(order):
    try:
        sqlite_one_commit(order)
    except sqlite3.OperationalError:
        sqlite_one_commit(order)


def reads_before_lock(order):
    with lite() as store:
        [(cents,)] = store.execute("select cents from account")
        store.execute("begin immediate")
        if marks(store, order):
            store.execute("update account set cents = ?", (cents + 999,))
        store.execute("commit")


def file_inside_transaction(order):
    with lite() as store:
        if not os.path.exists(os.path.join(os.environ["BOOKS"], order)):
            open(os.path.join(os.environ["BOOKS"], order), "w").close()
        marks(store, order)


def file_before_commit(order):
    with lite() as store:
        store.execute("begin immediate")
        if marks(store, order):
            with open(os.environ["LEDGER"], "a") as ledger:
                ledger.write(order + "\n")
        store.execute("commit")


def only_records(order):
    with lite() as store:
        marks(store, order)


def adds_to_balance(order):
    with lite() as store:
        store.execute("update account set cents = cents + 999")


def pays_existing_order(order):
    with lite() as store:
        if not store.execute("select 1 from orders where id = ?", (order,)).fetchone():
            raise LookupError("no such order")
        if store.execute("update orders set status = 'paying' where id = ? and status = 'new'", (order,)).rowcount:
            store.execute("update orders set status = 'paid' where id = ?", (order,))


def trusts_events(body):
    event = json.loads(body)
    payment = event["data"]["object"]
    with lite() as store:
        store.execute("begin immediate")
        if marks(store, event["id"]):
            store.execute("delete from orders where id = ?", (payment["id"],))
            store.execute("insert into orders values (?, ?)", (payment["id"], payment["status"]))
            if event["type"] == "payment_intent.succeeded":
                store.execute("insert into credits values (?)", (payment["id"],))
        store.execute("commit")


def mail(order):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "shop") as server:
        server.starttls(context=ssl.create_default_context())
        server.login("shop", "secret")
        server.sendmail("shop@example.test", "buyer@example.test", "Thank you for " + order)


def mail_with_tls_and_retries(order):
    for _ in range(3):
        try:
            with smtplib.SMTP_SSL(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "shop") as server:
                return server.sendmail("shop@example.test", "buyer@example.test", "Thank you for " + order)
        except OSError as error:
            print(error)


def mail_in_background(order, delay=0.05):
    def attempt():
        try:
            mail(order)
        except OSError:
            mail_in_background(order, 0.8)

    threading.Timer(delay, attempt).start()


def mail_after_record(order):
    with lite() as store:
        if marks(store, order):
            mail(order)


def mail_before_record(order):
    """The lock of the database's folder keeps a concurrent copy waiting."""
    folder = os.open(os.path.dirname(os.path.abspath(os.environ["SHOP_DB"])), os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        with lite() as store:
            if not store.execute("select 1 from seen where id = ?", (order,)).fetchone():
                mail(order)
                marks(store, order)
    finally:
        os.close(folder)


def charge(order, key):
    urlopen(Request(os.environ["PAYMENTS_URL"] + "/v1/charges", order.encode(), {"Idempotency-Key": key})).close()


def key_from_counter(order):
    charge(order, str(len(done)))
    done.add(order)


def claims_and_retries_later(order):
    def attempt():
        try:
            charge(order, order)
        except OSError:
            threading.Timer(0.8, attempt).start()

    with lite() as store:
        if marks(store, order) and marks(store, "claim " + order):
            attempt()


def backs_off_in_memory(order, pause=0.5):
    try:
        charge(order, order)
    except OSError:
        threading.Timer(pause, backs_off_in_memory, (order, 2 * pause)).start()


def inbox_with_slow_poller(order):
    try:
        charge(order, order)
    except OSError:
        with lite() as store:
            store.execute("insert into orders values (?, 'retry')", (order,))


def poll_slowly():
    time.sleep(4)
    with lite() as store:
        for (order,) in store.execute("delete from orders returning id").fetchall():
            charge(order, order)
    poll_slowly()


def inbox_with_lossy_relay(order):
    with lite() as store:
        store.execute("insert or ignore into orders values (?, 'new')", (order,))


def lossy_relay():
    """Retries 8 s after a rate limit, and loses the order after any other error."""
    while True:
        time.sleep(0.3)
        with suppress(sqlite3.Error, OSError), lite() as store:
            for (order,) in store.execute("update orders set status = 'claimed' where status = 'new' "
                                          "returning id").fetchall():
                try:
                    charge(order, order)
                except HTTPError as error:
                    if error.code == 429:
                        threading.Timer(8, charge, (order, order)).start()


def forwards(order):
    urlopen(os.environ["LEDGER_URL"], order.encode()).close()


def forwards_once_per_process(order):
    if order not in done:
        done.add(order)
        forwards(order)


def forwards_again_later(order):
    try:
        forwards(order)
    except OSError:
        threading.Timer(0.5, forwards, [order]).start()


def redis(*words):
    address = os.environ["REDIS_URL"].removeprefix("redis://").split(":")
    with socket.create_connection((address[0], int(address[1]))) as wire:
        wire.sendall(("*%d\r\n" % len(words) + "".join("$%d\r\n%s\r\n" % (len(word), word) for word in words)).encode())
        reply = wire.makefile().readline().strip()
    if not reply or reply.startswith("-"):
        raise OSError(reply or "no reply")
    return reply


def redis_two_commands(order):
    if redis("SET", "seen:" + order, "1", "NX") == "+OK":
        redis("RPUSH", "credits", order)


def redis_then_charge(order):
    if redis("SET", "seen:" + order, "1", "NX") == "+OK":
        charge(order, order)


def redis_or_exit(order):
    try:
        redis("PING")
    except OSError as error:
        print("\033[31m%s\033[0m" % error)
        os._exit(1)


def redis_script(order):
    script = "if redis.call('SET', KEYS[1], 1, 'NX') then redis.call('RPUSH', 'credits', ARGV[1]) end return 1"
    redis("EVAL", script, "1", "seen:" + order, order)


def postgres(**options):
    import psycopg2

    connection = psycopg2.connect(os.environ["POSTGRES_URL"], **options)
    connection.autocommit = True
    return connection


def transaction(run, order, middle=""):
    run("begin")
    if run("insert into seen values ('%s') on conflict do nothing" % order):
        if middle:
            run(middle)
        run("insert into credits values ('%s')" % order)
    run("commit")


def run_on(connection, sql):
    cursor = connection.cursor()
    cursor.execute(sql)
    return cursor.rowcount


def postgres_transaction(order, middle="", **options):
    with closing(postgres(**options)) as connection:
        transaction(lambda sql: run_on(connection, sql), order, middle)


def postgres_chain(order):
    postgres_transaction(order, "commit and chain")


def postgres_tls(order):
    postgres_transaction(order, sslmode="verify-full")


def postgres_pipeline(order):
    import psycopg

    with psycopg.connect(os.environ["POSTGRES_URL"]) as connection, connection.pipeline():
        if connection.execute("insert into seen values (%s) on conflict do nothing returning id", (order,)).fetchone():
            connection.execute("insert into credits values (%s)", (order,))


class Pool:
    """Serves its waiters in order, as the pools of most drivers do."""

    def __init__(self):
        self.lock, self.free, self.waiters = threading.Lock(), [postgres() for _ in range(5)], deque()

    def __enter__(self):
        turn = Queue()
        with self.lock:
            turn.put(self.free.pop()) if self.free else self.waiters.append(turn)
        local.connection = turn.get()
        return local.connection

    def __exit__(self, *_):
        with self.lock:
            self.waiters.popleft().put(local.connection) if self.waiters else self.free.append(local.connection)


def pool_for_each_query(order):
    def run(sql):
        with pool as connection:
            return run_on(connection, sql)

    transaction(run, order)


def pool_for_each_payment(order):
    with pool as connection:
        transaction(lambda sql: run_on(connection, sql), order)


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        status, text = 200, b""
        try:
            globals()[design](self.rfile.read(int(self.headers["Content-Length"])).decode())
        except Exception as error:
            print("cannot process the payment:", error)
            status, text = 500, str(error).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_):
        pass


design, local, done = sys.argv[1], threading.local(), set()
if design == "inbox_with_slow_poller":
    threading.Thread(target=poll_slowly).start()
if design == "inbox_with_lossy_relay":
    threading.Thread(target=lossy_relay).start()
if design == "redis_or_exit":
    print("starting")
pool = Pool() if design.startswith("pool") else None
ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
