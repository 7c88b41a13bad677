"""Handlers for tests/try/known_apis.py: known_apis.py HANDLER [ARGUMENT...]"""
import contextlib
import json
import os
import sqlite3
import sys
import threading
import time
import traceback
import urllib.parse
import urllib.request
from base64 import b64decode
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.error import HTTPError

PURCHASE = "checkout.session.completed", "payment_intent.succeeded", "invoice.paid"


def call(url, body=None, headers=None, form=False, method=None):
    data = None if body is None else (urllib.parse.urlencode(body) if form else json.dumps(body)).encode()
    with urllib.request.urlopen(urllib.request.Request(url, data, headers or {}, method=method)) as response:
        return json.load(response)


def order_of(event):
    return "try-" + event["data"]["object"]["id"][-9:]


def charge(order, key=None):
    call(os.environ["PAYMENTS_URL"] + "/v1/charges", {"order": order, "amount": 999}, {"Idempotency-Key": key or order})


@contextlib.contextmanager
def shop():
    with contextlib.closing(sqlite3.connect("shop.db")) as database, database:
        database.executescript("""
            create table if not exists orders (id primary key, status);
            create table if not exists events (id primary key, type);
            create table if not exists credits (source primary key, reason, amount);
            create table if not exists ledger (source primary key, amount, balance_after);
            create table if not exists licenses (source primary key, reason);
            create table if not exists seen (id primary key);
            create table if not exists wallets (id primary key, balance)""")
        yield database


def sends(event, *requests):
    """Each request has the arguments of call(). "ignores" is a text in an error, and "needs" one in a success."""
    for text in requests:
        request = json.loads(text.replace("ORDER", order_of(event)).replace("NOW", str(time.time())))
        ignored, needed = request.pop("ignores", None), request.pop("needs", "")
        try:
            assert needed in json.dumps(call(**request))
        except HTTPError as error:
            if not ignored or ignored not in f"{error.code} {error.headers} {error.read()}":
                raise


def sends_once(event, *requests):
    with shop() as database:
        if not database.execute("select 1 from orders where id = ?", [order_of(event)]).fetchone():
            sends(event, *requests)
            database.execute("insert into orders values (?, 'paid')", [order_of(event)])


def records_first(event, status):
    with shop() as database:
        database.execute("insert or ignore into orders values (?, ?)", [order_of(event), status])
    charge(order_of(event), order_of(event))
    if status != "paid":
        with shop() as database:
            database.execute("update orders set status = 'paid' where id = ?", [order_of(event)])


def previews_first(event):
    call(os.environ["PAYMENTS_URL"] + "/v1/tax/calculations", {"order": order_of(event)},
         {"Authorization": "Bearer sk_test_x"})
    with shop() as database:
        database.execute("insert or ignore into credits values (?, 'quote', 999)", [order_of(event)])
    charge(order_of(event))


def falls_back(event, first, second):
    try:
        sends(event, first)
    except OSError:
        sends(event, second)


def adds_seat(event):
    item = call("https://api.stripe.com/v1/subscriptions/sub_" + order_of(event))["items"]["data"][0]
    call("https://api.stripe.com/v1/subscription_items/" + item["id"], {"quantity": item["quantity"] + 1}, form=True)


def credits(event, key, effect, others="ignores"):
    """Logs every event, and applies the effect once for each object, purchase or delivery."""
    paid = event["data"]["object"]
    source = {"object": paid["id"], "purchase": order_of(event), "delivery": f"{paid['id']} {time.time()}"}[key]
    if others == "exits" and event["type"] != PURCHASE[1]:
        os._exit(1)
    assert others != "rejects" or event["type"] == PURCHASE[1]
    with shop() as database:
        database.execute("insert or ignore into events values (?, ?)", [event["id"], event["type"]])
        if event["type"] not in PURCHASE and others != "accepts":
            return
        if effect == "mirror":
            database.execute("insert or ignore into credits values (?, ?, 999)", [paid["id"], paid["object"]])
            database.execute("insert or ignore into wallets values (?, 999)", [source])
        elif effect == "row":
            database.execute("insert or ignore into credits values (?, ?, 999)", [source, paid["object"]])
        elif effect == "ledger":
            database.execute("insert or ignore into ledger select ?1, ?2, ?2 + total(amount) "
                             "from ledger where source like ?3",
                             [source, paid.get("amount_total") or paid["amount"], "%" + order_of(event)])
        elif effect == "license":
            database.execute("insert or ignore into licenses values (?, ?)", [source, event["type"]])
        elif effect == "status":
            database.execute("insert or replace into orders values (?, ?)", [order_of(event), paid["status"]])
        elif effect == "charge":
            charge(order_of(event), source)
        elif database.execute("insert or ignore into seen values (?)", [source]).rowcount:
            database.execute("insert into wallets values (?, 999) on conflict do update set balance = balance + 999",
                             [paid["customer"] if effect == "wallet" else "shop"])


def retries_credit(event):
    """Does not repeat the deduplication record after a deadlock."""
    with contextlib.closing(connect()) as database, database:
        cursor, credit = database.cursor(), "insert into credits values (%s, 999)"
        cursor.execute("insert into seen values (%s) on conflict do nothing", [order_of(event)])
        try:
            if cursor.rowcount:
                cursor.execute(credit, [order_of(event)])
        except database.OperationalError as error:
            if error.pgcode != "40P01":
                raise
            database.rollback()
            cursor.execute(credit, [order_of(event)])


def connect():
    url = urllib.parse.urlparse(os.environ["DATABASE_URL"])
    if url.scheme == "mysql":
        import pymysql
        return pymysql.connect(host=url.hostname, port=url.port, user=url.username, password=url.password,
                               database=url.path[1:])
    import psycopg2
    return psycopg2.connect(url.geturl(), **json.loads(os.environ.get("LOGIN", "{}")))


def transaction(event, after_deadlock):
    statements = ["insert into ledger values (%s, 999)", "insert into credits values (%s, 999)"]
    with contextlib.closing(connect()) as database:
        left = list(statements)
        while left:
            try:
                database.cursor().execute(left[0], [order_of(event)])
                left.pop(0)
            except database.OperationalError as error:
                assert getattr(error, "pgcode", error.args[0]) in ("40P01", 1213)
                if after_deadlock == "restarts":
                    database.rollback()
                left = {"restarts": list(statements), "repeats": left, "commits": []}[after_deadlock]
        database.commit()


def query(sql: str, *values: object) -> list[Any]:
    with contextlib.closing(connect()) as database, database:
        cursor = database.cursor()
        cursor.execute(sql, values)
        return cursor.fetchall() if cursor.description else []


def credit_once(key: str, amount: int = 999) -> bool:
    return bool(query("insert into payments values (%s, %s) on conflict do nothing returning id", key, amount))


def adds_bonus(event: Any, on_error: str) -> None:
    query("select 1")
    bonus = 0
    try:
        bonus = query("select bonus from plans")[0][0]
    except Exception:
        assert on_error == "swallows"
    credit_once(order_of(event), 999 + bonus)


def locks_wallet(event: Any) -> None:
    """Repeats only the locking read after a deadlock."""
    with contextlib.closing(connect()) as database:
        cursor = database.cursor()
        cursor.execute("insert into ledger values (%s, 999)", [order_of(event)])
        for _ in range(2):
            with contextlib.suppress(database.OperationalError):
                cursor.execute("select amount from credits where id = 'shop' for update")
                break
        cursor.execute("insert into credits values (%s, 999)", [order_of(event)])
        database.commit()


def notifies(event: Any, when: str, statement: str) -> None:
    if not credit_once(order_of(event)) and when == "once":
        return
    statement = statement.replace("ORDER", order_of(event))
    if statement.startswith("publish"):
        import redis
        redis.from_url(os.environ["REDIS_URL"]).execute_command(*statement.split())
    else:
        query(statement)


def notifies_later(event: Any, payload: str) -> None:
    """After a redelivery, sends the payload while it is idle."""
    if credit_once(order_of(event)):
        query("notify paid, 'changed 1'")
    else:
        threading.Timer(2, query, ["select pg_notify('paid', %s)", payload]).start()


def two_types(event: Any, flaw: str) -> None:
    order, is_session = order_of(event), event["type"] == PURCHASE[0]
    if event["type"] not in PURCHASE:
        return
    if flaw == "none":
        credit_once(order)
    elif flaw == "marks":
        if query("insert into seen values (%s) on conflict do nothing returning id", order) and not is_session:
            credit_once(order)
    elif (flaw == "order" and not is_session) or not query("select 1 from payments where id like %s", "%" + order):
        credit_once(event["data"]["object"]["id"])


def renews(event: Any, field: str) -> None:
    """Credits an invoice that has this field, and a payment intent that has no `invoice`."""
    paid = event["data"]["object"]
    if (event["type"] == "invoice.paid" and paid.get(field)) or (
            field == "id" and event["type"] == PURCHASE[1] and not paid.get("invoice")):
        charge(order_of(event), paid["id"])


def reads_push(event):
    with shop() as database:
        if database.execute("insert or ignore into seen values (?)", [event["message"]["messageId"]]).rowcount:
            charge(json.loads(b64decode(event["message"]["data"]))["order_id"])


def shows(event, *path):
    for name in path:
        event = event[name]
    raise ValueError(f"value: {event}")


def pushes(event):
    import redis
    redis.from_url(os.environ["REDIS_URL"]).lpush("jobs", order_of(event))


def pop_jobs():
    import redis
    store = redis.from_url(os.environ["REDIS_URL"], socket_timeout=None)
    while True:
        order = store.brpop("jobs")[1].decode()
        try:
            charge(order)
        except OSError as error:
            while getattr(error, "code", 0) != 402:
                time.sleep(0.1)
                with contextlib.suppress(redis.ConnectionError):
                    store.lpush("jobs", order)
                    break


def gateway(request, _):
    try:
        credits(json.loads(request["body"]), "object", "charge")
    except OSError:
        return {"headers": {"Content-Type": "text/plain"}}
    return {"statusCode": 200, **json.loads(os.environ.get("MEMBERS", "{}"))}


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        status = 200
        try:
            globals()[sys.argv[1]](json.loads(self.rfile.read(int(self.headers["Content-Length"]))), *sys.argv[2:])
        except Exception:
            traceback.print_exc(limit=-1)
            status = 500
        self.send_response(status)
        self.end_headers()

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    if sys.argv[1] == "pop_jobs":
        pop_jobs()
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
