"""A worker that does the steps of a scenario's handler on real systems: `ackboard try SCENARIO` without a command runs it.

Its rows lie in an SQLite file, or in the PostgreSQL at DATABASE_URL. STEPS has the handler as a scenario writes it.
"""
import json
import os
import socket

import pika

STEPS = json.loads(os.environ["STEPS"])
IS_POSTGRES = bool(os.environ.get("DATABASE_URL"))
SAVES_RESULTS = any(step["step"] == "save_result" for step in STEPS)


class Repeat(Exception):
    """The record has the key: the attempt is over."""


class Refused(Exception):
    """The provider knows the key from another request."""


def connect():
    if IS_POSTGRES:
        import psycopg2

        return psycopg2.connect(os.environ["DATABASE_URL"], options="-c search_path=ackboard_try")
    import sqlite3

    return sqlite3.connect(os.environ["ROWS"], timeout=20, isolation_level=None)


def fresh_key():
    return os.urandom(8).hex()


def post(path, body, key):
    """One request, without the libraries that take longer to load than all else here."""
    host, port = os.environ["PAYMENTS_URL"].removeprefix("http://").split(":")
    fields = "Host: %s\r\nContent-Length: %d\r\n" % (host, len(body)) + ("Idempotency-Key: %s\r\n" % key if key else "")
    with socket.create_connection((host, int(port))) as link:
        link.sendall(("POST %s HTTP/1.1\r\nConnection: close\r\n%s\r\n%s" % (path, fields, body)).encode())
        answer = link.makefile("rb").read()
    if not answer:
        raise ConnectionResetError("no answer")
    return int(answer.split()[1])


def run(statement, *values):
    cursor = store.cursor()
    cursor.execute(statement.replace("?", "%s") if IS_POSTGRES else statement, values)
    return cursor.fetchall() if cursor.description else cursor.rowcount


class Attempt:
    """One run of the handler for a delivery."""

    def __init__(self, channel, method, job):
        self.channel, self.method, self.job = channel, method, job
        self.is_open = self.is_settled = False

    def key_of(self, step):
        # Each job is published once here, so its message has one id as well.
        known = {"none": "", "business_id": self.job, "message_id": self.job, "delivery_tag": str(self.method.delivery_tag)}
        return known[step["key"]] if step["key"] in known else fresh_key()

    def write(self, statement, *values):
        rows = run(statement, *values)
        if not self.is_open and IS_POSTGRES:
            store.commit()
        return rows

    def begin(self, step):
        self.is_open = True
        if not IS_POSTGRES:
            run("begin immediate")

    def check(self, step):
        found = run("select result from dedup_records where id = ?", self.key_of(step))
        if not self.is_open and IS_POSTGRES:
            store.rollback()  # it has only looked
        if found and (found[0][0] or not SAVES_RESULTS):
            raise Repeat

    def record(self, step):
        key = self.key_of(step)
        is_new = self.write("insert into dedup_records(id) values (?) on conflict do nothing", key) > 0
        if not is_new and (not SAVES_RESULTS or run("select result from dedup_records where id = ?", key)[0][0]):
            raise Repeat

    def save_result(self, step):
        self.write("update dedup_records set result = 'charged' where id = ?", self.job)

    def effect(self, step):
        # What is set is there once, however often; what is added is there each time.
        once = self.job if step.get("sets") else None
        self.write("insert into effects(id, name, once) values (?, ?, ?) on conflict do nothing", self.job, step["name"], once)

    def commit(self, step):
        self.is_open = False
        store.commit() if IS_POSTGRES else run("commit")

    def call(self, step):
        key = self.key_of(step)
        body = json.dumps({"order": self.job, "amount": 999})
        for left in reversed(range(step["requests"])):
            if step["key"] == "fresh":
                key = fresh_key()
            try:
                status = post("/v1/" + step["name"] + "s", body, key)
                if status == 422:
                    raise Refused
                if status >= 500:
                    raise ConnectionError("the provider fails")
                return
            except OSError:
                if not left:
                    raise

    def roll_back(self):
        if IS_POSTGRES:
            store.rollback()
        elif self.is_open:
            run("rollback")
        self.is_open = False

    def ack(self, step):
        self.is_settled = True
        self.channel.basic_ack(self.method.delivery_tag)
        # A board's worker stops when its connection is lost: a question shows whether this one is.
        self.channel.basic_qos(prefetch_count=1)

    def fail(self, comes_back):
        self.roll_back()
        if not self.is_settled:
            self.channel.basic_nack(self.method.delivery_tag, requeue=comes_back)

    def run(self):
        try:
            for step in STEPS:
                getattr(self, step["step"])(step)
        except Repeat:
            self.roll_back()
            if not self.is_settled:
                self.ack({})
        except Refused:
            self.fail(comes_back=False)
        except OSError:
            self.fail(comes_back=True)
        except pika.exceptions.AMQPError:
            self.roll_back()
            raise


def connect_to_broker():
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.basic_qos(prefetch_count=1)
    channel.queue_declare("ackboard", durable=True)
    return channel


def handle(channel, method, _, body):
    Attempt(channel, method, json.loads(body)["id"]).run()


# First: a worker that is started early waits here, and is not to touch the tables meanwhile.
channel = connect_to_broker()
store = connect()
if IS_POSTGRES:
    run("create schema if not exists ackboard_try")
for table in ("dedup_records(id varchar(60) primary key, result varchar(60))", "effects(id varchar(60), name varchar(60), once varchar(60), unique(name, once))"):
    run("create table if not exists " + table)
store.commit()
while True:
    try:
        channel.basic_consume("ackboard", handle)
        channel.start_consuming()
    except pika.exceptions.AMQPError:
        channel = connect_to_broker()
