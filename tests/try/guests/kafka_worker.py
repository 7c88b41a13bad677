"""A consumer that uses confluent-kafka. Its arguments name its traits; without any it is correct."""
import fcntl
import json
import os
import signal
import sys
import threading
import urllib.request

from confluent_kafka import Consumer, Producer, TopicPartition

traits = sys.argv[1:]
broker = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(broker) if {"forwards", "retry-topic"} & set(traits) else None


def charge(order):
    headers = {} if "no-key" in traits else {"Idempotency-Key": order}
    body = json.dumps({"order": order, "amount": 999}).encode()
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).close()


def charge_unless_busy(order):
    with open(os.environ["LOCK_FILE"], "w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return
        charge(order)


def produce(topic, value):
    errors = []
    producer.produce(topic, value, on_delivery=lambda error, _: errors.append(error))
    if "no-flush" in traits:
        return
    producer.flush()
    if errors[0] is not None and "ignores-reports" not in traits:
        raise OSError(errors)


def consume():
    consumer = Consumer({**broker, "group.id": str(os.getpid()) if "new-group" in traits else "billing",
                         "enable.auto.commit": "auto-commit" in traits,
                         "enable.auto.offset.store": "stores" not in traits})
    consumer.subscribe(["payments", "retries"] if "retry-topic" in traits else ["payments"])
    if "commits-at-exit" in traits:
        signal.signal(signal.SIGTERM, lambda *_: (consumer.commit(asynchronous=False), os._exit(0)))
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        try:
            (charge_unless_busy if "skips-if-locked" in traits else charge)(json.loads(record.value())["order_id"])
            if "forwards" in traits:
                produce("receipts", record.value())
        except json.JSONDecodeError:
            pass
        except OSError as error:
            if "hangs-after-402" in traits and getattr(error, "code", 0) == 402:
                consumer.commit(record, asynchronous=False)
                threading.Event().wait()
            if "retry-topic" not in traits:
                if "skips" not in traits:
                    consumer.seek(TopicPartition(record.topic(), record.partition(), record.offset()))
                continue
            produce("retries", record.value())
        if "stores" in traits:
            consumer.store_offsets(record)
        elif "auto-commit" not in traits:
            consumer.commit(record, asynchronous=False)


if "two-members" in traits:
    threading.Thread(target=consume, daemon=True).start()
consume()
