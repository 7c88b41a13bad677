"""Kafka consumers: kafka_workers.py HANDLER. A handler returns False to read its record again."""
import collections
import datetime
import functools
import json
import os
import sys

from confluent_kafka import Consumer, Producer, TopicPartition

from shop import BUG, charge, sql

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BROKERS"]}
MOST_ATTEMPTS = 10
failures = collections.Counter()


def try_charge(order):
    try:
        charge(order)
    except OSError:
        failures[order] += 1
        return False
    return True


def gives_up(_, order):
    """Bug: it skips a record after ten attempts without a pause. Spring Kafka's default error handler seeks."""
    if BUG == "loop":
        any(try_charge(order) for _ in range(MOST_ATTEMPTS))
        return True
    return try_charge(order) or (BUG == "seek" and failures[order] >= MOST_ATTEMPTS)


def dated_key(_, order):
    """Bug: the key contains the date. The consumer waits for a batch with a timeout."""
    charge(order, f"{order}-{datetime.date.today()}" if BUG else order)


def offset_as_key(record, order):
    """Bug: it deduplicates by offset, which covers a redelivery but not a producer's duplicate."""
    key = f"{record.partition()}:{record.offset()}" if BUG else order
    sql("insert or ignore into ledger values (?, ?)", key, order)


@functools.cache
def producer():
    return Producer(SERVERS)


def publish_only(record, _):
    """Its only effect is a produced record. Bug: it ignores the delivery report."""
    producer().produce("confirmed", record.value(), on_delivery=lambda error, _: error and not BUG and os._exit(1))
    producer().flush()


def main(handler):
    if handler is offset_as_key:
        sql("create table if not exists ledger (position text primary key, payment text)")
    consumer = Consumer({**SERVERS, "group.id": "shop", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
    consumer.subscribe(["payments"])
    while True:
        for record in consumer.consume(10 if handler is dated_key else 1, 0.2):
            if record.error():
                continue
            try:
                order = json.loads(record.value())["id"]
            except ValueError:
                order = None
            if order and handler(record, order) is False:
                consumer.seek(TopicPartition(record.topic(), record.partition(), record.offset()))
            else:
                consumer.commit(record, asynchronous=False)


main(globals()[sys.argv[1]])
