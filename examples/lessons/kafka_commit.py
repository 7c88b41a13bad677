"""Commits each record's offset after its charge.

    ackboard try --kafka payments --jobs 1 -- python3 kafka_commit.py
"""
import contextlib
import json
import os
import time
from typing import Any

from confluent_kafka import Consumer, KafkaException

from keyed_charge import charge
from shop import Payment


def handle_once(record: Any) -> None:
    """Retries here, because the commit of a later record would skip this one."""
    try:
        message = json.loads(record.value())
    except ValueError:
        print("skipped an unreadable record at offset", record.offset())  # or it would block its partition
        return
    while True:
        with contextlib.suppress(OSError):
            charge(Payment(message["payment_id"], "", message["amount"]))
            return
        time.sleep(0.2)


def consume(consumer: Any) -> None:
    # The consumer has enable.auto.commit=false.
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        handle_once(record)  # idempotent
        consumer.commit(message=record,
                        asynchronous=False)


client = Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": "shop",
                   "enable.auto.commit": False, "auto.offset.reset": "earliest"})
client.subscribe(["payments"])
while True:
    with contextlib.suppress(KafkaException):  # a commit fails after a rebalance, and the new reader repeats the record
        consume(client)
