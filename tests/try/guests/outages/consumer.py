"""Usage: consumer.py kafka|rabbitmq|table ATTEMPTS PAUSE drop|park|requeue|exit|skip|log|stop

Charges and books each payment. It makes ATTEMPTS attempts, PAUSE seconds apart, and then does what the last word says.
With `skip` it only goes on, and with `log` it parks the record in a topic that it reads too.
With `stop`, its process lives on without a loop.
"""
import contextlib
import json
import os
import sys
import time
import urllib.request

import psycopg2

SOURCE, ATTEMPTS, PAUSE, LAST_RESORT = sys.argv[1], int(sys.argv[2]), float(sys.argv[3]), sys.argv[4]
database = None


def sql(statement, *values):
    global database
    if database is None or database.closed:
        database = psycopg2.connect(os.environ["DATABASE_URL"])
    with database, database.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else None


def attempt(payment):
    with contextlib.suppress(OSError, psycopg2.Error):
        urllib.request.urlopen(urllib.request.Request(
            os.environ["PAYMENTS_URL"] + "/v1/charges", f"amount=999&payment={payment}".encode(),
            {"Idempotency-Key": payment})).close()
        sql("with new as (insert into inbox values (%s) on conflict do nothing returning payment) "
            "insert into ledger select payment, 999 from new", payment)
        return True
    return False


def succeeds(body, sleep):
    for number in range(ATTEMPTS):
        sleep(PAUSE if number else 0)
        if attempt(json.loads(body)["id"]):
            return True
    if LAST_RESORT == "exit":
        os._exit(1)
    while LAST_RESORT == "stop":
        time.sleep(60)
    return False


def kafka():
    from confluent_kafka import Consumer, Producer
    server = {"bootstrap.servers": os.environ["KAFKA_BROKERS"]}
    consumer, producer = Consumer({**server, "group.id": "shop", "enable.auto.commit": False}), Producer(server)
    consumer.subscribe(["payments", "payments-dlt"] if LAST_RESORT == "log" else ["payments"])
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        is_done = record.topic() != "payments" or succeeds(record.value(), time.sleep)
        if not is_done and LAST_RESORT == "skip":
            continue
        if not is_done and LAST_RESORT in ("park", "log"):
            producer.produce("payments-dlt", record.value())
            producer.flush()
        consumer.commit(record, asynchronous=False)


def rabbitmq():
    import pika
    parameters = pika.URLParameters(os.environ["AMQP_URL"])
    parameters.heartbeat = 5
    connection = pika.BlockingConnection(parameters)
    channel = connection.channel()
    channel.queue_declare("payments", arguments={"x-dead-letter-exchange": "dead"} if LAST_RESORT == "park" else None)
    for method, _, body in channel.consume("payments"):
        if succeeds(body, connection.sleep):
            channel.basic_ack(method.delivery_tag)
        else:
            channel.basic_reject(method.delivery_tag, requeue=LAST_RESORT == "requeue")


def table():
    while True:
        time.sleep(1)
        for job, payment, attempts in sql(
                "update jobs set attempts = attempts + 1, due = now() + %s * interval '1 s' "
                "where status = 'new' and due <= now() and attempts < %s returning id, payment, attempts",
                PAUSE, ATTEMPTS):
            if attempt(payment) or (attempts >= ATTEMPTS and LAST_RESORT == "drop"):
                sql("update jobs set status = 'done' where id = %s", job)
            elif attempts >= ATTEMPTS and LAST_RESORT == "park":
                sql("update jobs set status = 'failed' where id = %s", job)


if "MIGRATES" in os.environ:
    sql("alter table ledger add column if not exists note text")
globals()[SOURCE]()
