"""A batch consumer that uses confluent-kafka. Its arguments name its traits; without any it is correct.

An argument NAME=VALUE is a setting of the consumer.
"""
import json
import os
import sys
import threading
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
    headers = {} if "no-key" in traits else {"Idempotency-Key": path + order}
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
    producer = Producer({**broker, "transactional.id": "forwarder"})
    producer.init_transactions()
    consumer = subscribe("forwarder", "payments")
    while True:
        record = consumer.poll(1)
        if record is None or record.error():
            continue
        producer.begin_transaction()
        producer.produce("approved", record.value(), partition=0)
        if "offset-outside" in traits:
            consumer.commit(record, asynchronous=False)
        else:
            producer.send_offsets_to_transaction([TopicPartition("payments", record.partition(), record.offset() + 1)],
                                                 consumer.consumer_group_metadata())
        producer.commit_transaction()


if "transactions" in traits:
    threading.Thread(target=forward, daemon=True).start()
if "two-groups" in traits:
    threading.Thread(target=consume, args=("payouts", "payments", "/v1/transfers"), daemon=True).start()
consume("billing", "approved" if "transactions" in traits else "payments", "/v1/charges")
