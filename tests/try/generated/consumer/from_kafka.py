"""A Kafka consumer that commits up to the first failed record of a batch, and seeks back to that record."""
import time

from confluent_kafka import Consumer, KafkaException, TopicPartition

from .services import REQUEUE_PAUSE_SECONDS, Services, queue_message
from .wire import variable


def serve_partition(handler, consumer, records):
    def settle(failed):
        offset = records[min(failed)].offset() if failed else records[-1].offset() + 1
        position = TopicPartition(records[0].topic(), records[0].partition(), offset)
        if failed:
            time.sleep(REQUEUE_PAUSE_SECONDS)
            consumer.seek(position)  # If this fails, the process ends.
        try:
            if offset > records[0].offset():
                consumer.commit(offsets=[position], asynchronous=False)
        except KafkaException as error:
            print(error, flush=True)

    Services(handler, settle).run([
        queue_message(record.value(), f"{record.partition()}:{record.offset()}", False) for record in records])


def serve(handler):
    consumer = Consumer({"bootstrap.servers": variable("KAFKA_BROKERS"), "group.id": "shop",
                         "enable.auto.commit": False, "auto.offset.reset": "earliest", "fetch.wait.max.ms": 100,
                         "fetch.error.backoff.ms": 20, "reconnect.backoff.ms": 20, "heartbeat.interval.ms": 300})
    consumer.subscribe([variable("QUEUE")])
    while True:
        partitions, record = {}, consumer.poll(1)
        while record is not None:
            if not record.error():
                partitions.setdefault(record.partition(), []).append(record)
            record = consumer.poll(0.01)
        for records in partitions.values():
            serve_partition(handler, consumer, records)
