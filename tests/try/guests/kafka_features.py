"""A correct Kafka consumer that uses the features which its arguments name."""
import json
import os
import sys
import time
import urllib.request

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

features = dict(each.partition("=")[::2] for each in sys.argv[1:])
broker = {"bootstrap.servers": os.environ["KAFKA_BROKERS"]}
consumer = Consumer({**broker, "group.id": "billing", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
producer = Producer({**broker, "compression.type": features["publishes"]}) if "publishes" in features else None


def resume(_consumer, partitions):
    for each in partitions:
        each.offset = int(features.get("stored-offset", each.offset))
    consumer.assign(partitions)


def offset_at(seconds):
    return consumer.offsets_for_times([TopicPartition("payments", 0, int(seconds * 1000))], 10)[0].offset


def handle(record):
    order = record.value()[2:-4].decode() if "binary" in features else json.loads(record.value())["order_id"]
    if "binary" in features:
        assert record.key() == b"\x00\xff" + order.encode() and record.value().endswith(b"\x10\xe7\x07\x00")
    if "redis" in features:
        import redis
        redis.Redis.from_url(os.environ["REDIS_URL"]).set("paid:" + order, 1)
    if "by-time" in features:
        assert offset_at(time.time() + 60) < 0 <= offset_at(record.timestamp()[1] / 1000) <= record.offset()
    if "publishes" in features:  # librdkafka compresses only what gets smaller
        producer.produce("receipts", "receipt " * 100 + order, on_delivery=lambda error, _: error and os._exit(1))
        producer.flush()
    elif "offset-key" not in features:
        body, headers = json.dumps({"order": order}).encode(), {"Idempotency-Key": order}
        urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers))
    else:
        with open(os.path.join(features["offset-key"], str(record.offset())), "a") as file:
            file.write("" if file.tell() else order + " 1\n")


admin = AdminClient(broker) if {"creates", "lists"} & set(features) else None
if "creates" in features:
    admin.create_topics([NewTopic("receipts", 8, 1)])["receipts"].result()
    assert len(admin.list_topics("receipts").topics["receipts"].partitions) == 8
consumer.subscribe(["payments"], on_assign=resume)
while True:
    if (record := consumer.poll(0.2)) and not record.error():
        if "lists" in features:  # as the writer of kafka-go does
            assert len(admin.list_topics().topics["receipts"].partitions) == 3
        handle(record)
        consumer.commit(record, asynchronous=False)
