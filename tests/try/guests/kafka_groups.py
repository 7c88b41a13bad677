"""A batch consumer that uses confluent-kafka. Its arguments name its traits; without any it is correct.

An argument NAME=VALUE is a setting of the consumer.
"""
import json
import os
import socket
import struct
import sys
import threading
import time
import urllib.request

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

traits = sys.argv[1:]
broker = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
threading.excepthook = lambda error: (print(error.exc_value), os._exit(1))


def post(path, record):
    try:
        order = json.loads(record.value())["order_id"]
    except ValueError:
        return
    has_no_key = "no-key" in traits or "unkeyed-" + path.split("/")[-1] in traits
    headers = {} if has_no_key else {"Idempotency-Key": path + order}
    body = json.dumps({"order": order, "amount": 999}).encode()
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + path, body, headers)).close()


def subscribe(group, topic):
    consumer = Consumer({**broker, "group.id": group, "enable.auto.commit": False, "heartbeat.interval.ms": 500,
                         **dict(each.split("=") for each in traits if "=" in each)})
    consumer.subscribe([topic])
    return consumer


def consume(group, topic, path):
    consumer, position = subscribe(group, topic), -1
    while True:
        records = [each for each in consumer.consume(10, 0.1) if not each.error() and each.offset() > position]
        if records and "remembers-position" in traits:
            position = records[-1].offset()
        try:
            for record in records:
                post(path, record)
                consumer.commit(record, asynchronous=False)
        except (OSError, KafkaException):
            if group + "-skips" not in traits:
                consumer.seek(TopicPartition(topic, record.partition(), record.offset()))


def forward():
    """Moves each payment to another topic exactly once."""
    producer = Producer({**broker, "transactional.id": str(os.getpid()) if "own-id" in traits else "forwarder"})
    producer.init_transactions()
    producer.list_topics("approved")
    consumer = subscribe("forwarder", "payments")
    member = Consumer({"group.id": "forwarder"}) if "no-member" in traits else consumer
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        if "pays-first" in traits:
            post("/v1/transfers", record)
        producer.begin_transaction()
        producer.produce("approved", record.value(), partition=0)
        if "pays-first" in traits:  # the transaction stays open for several fetches
            producer.flush()
            end = time.monotonic() + 0.5
            while time.monotonic() < end:
                pass
        if "offset-outside" in traits:
            consumer.commit(record, asynchronous=False)
        else:
            producer.send_offsets_to_transaction([TopicPartition("payments", record.partition(), record.offset() + 1)],
                                                 member.consumer_group_metadata())
        producer.commit_transaction()


def request(key, version, body):
    with socket.create_connection(os.environ["KAFKA_BROKERS"].split(":")) as connection:
        connection.sendall(struct.pack(">ihhih", len(body) + 10, key, version, 1, -1) + body)
        return connection.recv(1000)[8:]


def resend():
    """Sends each batch of an idempotent producer twice, as a client does after a timeout."""
    producer_and_epoch = request(22, 0, struct.pack(">hi", -1, 0))[6:16]
    consumer, sequence = subscribe("forwarder", "payments"), 0
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        value = json.dumps({"order_id": json.loads(record.value())["order_id"]}).encode()
        content = bytes([2 * len(value) + 12, 0, 0, 0, 1, 2 * len(value)]) + value + bytes(1)
        batch = struct.pack(">qiib26x10sii", 0, len(content) + 49, -1, 2, producer_and_epoch, sequence, 1) + content
        body = struct.pack(">hhiih8siii", -1, -1, 9000, 1, 8, b"approved", 1, 0, len(batch)) + batch
        assert request(0, 3, body) == request(0, 3, body), "the resent batch has another offset"
        sequence += 1
        consumer.commit(record, asynchronous=False)


if "resends" in traits:
    threading.Thread(target=resend, daemon=True).start()
if "transactions" in traits:
    threading.Thread(target=forward, daemon=True).start()
if "two-groups" in traits:
    threading.Thread(target=consume, args=("payouts", "payments", "/v1/transfers"), daemon=True).start()
if "late-reader" in traits:
    time.sleep(1)
consume("billing", "approved" if {"transactions", "resends"} & set(traits) else "payments", "/v1/charges")
