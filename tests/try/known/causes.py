"""Consumers whose failures once got a wrong cause. The argument selects one, and $BUG breaks it."""
import json
import os
import smtplib
import sys
import time
import urllib.error
import urllib.request
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

BUG = os.environ.get("BUG", "")


@contextmanager
def transaction():
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db, db, db.cursor() as sql:
        yield sql


def mail(to, subject):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as server:
        server.sendmail("shop@example.com", [f"{to}@example.com"], f"Subject: {subject}\r\n\r\nHello")


def post(path, key, amount):
    body = f"amount={amount}&currency=usd&description={key}".encode()
    urllib.request.urlopen(
        urllib.request.Request(os.environ["PAYMENTS_URL"] + path, body, {"Idempotency-Key": key})).close()


def final_status(order):
    """A duplicate gets 400. Bug: a database error gets 422."""
    try:
        with transaction() as sql:
            sql.execute("insert into ledger values (%s, 'payment', 999)", (order,))
    except psycopg2.errors.UniqueViolation:
        return 400
    except psycopg2.Error:
        return 422 if BUG else 500


def withdrawal(order):
    """A transfer that the provider refuses is put back. Bugs: a retry transfers anyway, or nothing is put back."""
    with transaction() as sql:
        sql.execute("insert into ledger values (%s, 'withdrawal', -40) on conflict do nothing", (order,))
        sql.execute("select 1 from ledger where id = %s and kind = 'reversal'", (order,))
        if sql.rowcount and BUG != "bug":
            return 422
    try:
        post("/v1/transfers", order, 40)
    except urllib.error.HTTPError as error:
        if error.code == 429 and BUG == "keeps_debit":
            return 422
        if error.code == 429:
            with transaction() as sql:
                sql.execute("insert into ledger values (%s, 'reversal', 40) on conflict do nothing", (order,))
        return 502


def two_mails(order):
    """Bug: the record of the first mail is rolled back if the second one fails."""
    with transaction() as sql:
        sql.execute("select status, thanked from orders where id = %s for update", (order,))
        status, thanked = sql.fetchone()
        if not thanked:
            mail(order, "Thank you")
            sql.execute("update orders set thanked = true where id = %s", (order,))
            if not BUG:
                sql.connection.commit()
                sql.execute("select status from orders where id = %s for update", (order,))
                status, = sql.fetchone()
        if status == "new":
            mail(order, "Your invoice")
            sql.execute("update orders set status = 'paid' where id = %s", (order,))


def conditional_update(order):
    """Bug: it ignores the result of the update."""
    with transaction() as sql:
        sql.execute("select 1 from orders where id = %s and status = 'new'", (order,))
        if sql.rowcount:
            sql.execute("update orders set status = 'paid' where id = %s and status = 'new'", (order,))
            if sql.rowcount or BUG:
                sql.execute("insert into credits values (%s, 999)", (order,))


def bonuses():
    """A scheduled job. Bug: it goes on with a default after a failed read."""
    with transaction() as sql:
        sql.execute("select id from orders where not reminded")
        due = sql.fetchall()
    for order, in due:
        try:
            with transaction() as sql:
                sql.execute("select bonus from rates, orders where id = %s", (order,))
                bonus, = sql.fetchone()
        except psycopg2.Error:
            if not BUG:
                continue
            bonus = 1
        post("/v1/charges", order, bonus)
        with transaction() as sql:
            sql.execute("update orders set reminded = true where id = %s", (order,))


def letters():
    """Each row is one letter, so two rows rightly give two."""
    while True:
        with transaction() as sql:
            sql.execute("select id, address from letters where not sent order by id limit 1 for update skip locked")
            for number, address in sql.fetchall():
                mail(address, "Receipt")
                sql.execute("update letters set sent = true where id = %s", (number,))
        time.sleep(0.2)


def tickets():
    """Bug: RabbitMQ deletes the queue when the worker disconnects."""
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.queue_declare("tickets", durable=True, auto_delete=bool(BUG))
    for method, _, body in channel.consume("tickets"):
        with transaction() as sql:
            sql.execute("insert into applied values (%s) on conflict do nothing", (json.loads(body)["id"],))
        channel.basic_ack(method.delivery_tag)


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["order"]
        try:
            status = globals()[sys.argv[2]](order) or 200
        except (OSError, psycopg2.Error):
            status = 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


def endpoint():
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()


if __name__ == "__main__":
    globals()[sys.argv[1]]()
