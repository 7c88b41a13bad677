"""An endpoint that calls https://api.example.test for each event: api_caller.py BEHAVIOR [CLIENT COMMAND...]

With a client command, that program sends the request. It gets the URL, the body and the idempotency key.
"""
import datetime
import functools
import http.server
import json
import os
import socket
import sqlite3
import ssl
import subprocess
import sys
import threading
import urllib.error
import urllib.request

API = os.environ.get("API", "https://api.example.test")
COMMENTS = "/repos/shop/issues/1234/comments"
LOCK = threading.Lock()


def call(method, path, body=None, key=None, base=API, context=None):
    headers = {"Content-Type": "application/json", **({"Idempotency-Key": key} if key else {})}
    request = urllib.request.Request(base + path, body and json.dumps(body).encode(), headers, method=method)
    with urllib.request.urlopen(request, timeout=20, context=context) as response:
        return json.loads(response.read() or "null")


def plain(order):
    call("POST", COMMENTS, {"body": f"Thanks for {order}"})


def keyed(order):
    call("POST", COMMENTS, {"body": f"Thanks for {order}"}, order)


def two_messages(order):
    for text in "paid", "shipped":
        call("POST", "/messages", {"text": f"{order} is {text}"}, f"{order} {text}")


def loses_second_message(order):
    call("PUT", f"/orders/{order}", {"status": "paid"})
    try:
        call("PUT", f"/orders/{order}", {"status": "shipped"})
    except OSError:
        pass


def hides_failed_lookup(order):
    try:
        remark = f"{len(call('GET', '/cards'))} cards"
    except OSError:
        remark = "nothing found"
    call("PUT", f"/orders/{order}", {"payload": json.dumps({"remark": remark})})


def extends_licence(order):
    expiry = datetime.date.fromisoformat(call("GET", f"/users/{order}")["expires_at"])
    call("PATCH", f"/users/{order}", {"expires_at": str(expiry + datetime.timedelta(30))})


def sets_expiry(order):
    now = datetime.datetime.now()
    call("PATCH", f"/users/{order}", {"expires_at": str(now + datetime.timedelta(30)), "updated_at": str(now)})


def adds_tokens(order):
    call("PATCH", f"/users/{order}", {"tokens": call("GET", f"/users/{order}")["tokens"] + 10})


def two_channels(order):
    for channel in "C01234567", "C07654321":
        call("POST", "/graphql", {"query": "mutation { post }",
                                  "variables": {"channel": channel, "idempotencyKey": order + channel}})


def looks_first(order):
    with LOCK:
        if not any(order in comment["body"] for comment in call("GET", COMMENTS)):
            plain(order)


def records_afterwards(order):
    with LOCK, sqlite3.connect("sent.db") as database:
        database.execute("create table if not exists processed_events (id text primary key)")
        if not database.execute("select 1 from processed_events where id = ?", [order]).fetchone():
            plain(order)
            database.execute("insert into processed_events values (?)", [order])


def swallows_errors(order):
    try:
        plain(order)
    except OSError:
        pass


def sets_status(order):
    call("PUT", f"/orders/{order}", {"status": "paid"})


def adds_to_balance(order):
    call("PUT", f"/wallets/{order}", {"balance": call("GET", f"/wallets/{order}")["balance"] + 10})


@functools.cache
def log_in(base):
    return call("POST", "/app/installations/1/access_tokens", {"scope": "all"}, base=base)["token"]


@functools.cache
def prices():
    return call("GET", "/prices")


def caches_login(order):
    base = os.environ["PAYMENTS_URL"] if "AT_PROVIDER" in os.environ else API
    assert log_in(base)
    if base == API:
        prices()
    call("POST", "/charges", {"payment": order}, order, base)


def reads_plan(order):
    user = call("GET", f"/users/{order}")
    assert user["id"] == order
    call("POST", "/graphql", {"query": "query { viewer }"})
    call("POST", "/audit", {"text": order})
    sent = call("POST", "/payouts", {"amount": user["price"], "to": user["name"]}, order)
    assert sent["payout"]["amount"] == user["price"]


def uses_rpc(order):
    call("POST", "/api/conversations.history", {"channel": order})
    call("POST", "/services/aBcDeFgHiJkLmNoPqRsTuVwX/getUser", {"name": order})
    call("GET", f"/aBcDeFgHiJkLmNoPqRsTuVwX/sendMessage?text={order}")


def also_reports(order):
    keyed(order)
    try:
        call("POST", "/events", {"text": order}, base="https://telemetry.example.test")
    except OSError:
        pass


def pins_certificate(order):
    call("POST", COMMENTS, {"body": order}, context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))


def uses_own_server(order):
    with socket.create_connection(("127.0.0.1", int(os.environ["SERVER_PORT"]))) as server:
        server.sendall(order.encode())
        assert server.recv(100)
    keyed(order)


def runs_client(order):
    body = f"amount=999&currency=usd&description={order}"
    subprocess.run([*sys.argv[2:], API + "/v1/charges", body, os.environ.get("KEY", "") and order], check=True)


class Endpoint(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        event = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        status, text = 200, b"handled by " + sys.argv[1].encode()
        try:
            if event["type"] == "payment_intent.succeeded":
                globals()[sys.argv[1]](event["data"]["object"]["id"])
        except Exception as error:
            status, text = 500, repr(error).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)


http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
