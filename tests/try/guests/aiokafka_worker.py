"""A consumer that uses aiokafka. It is correct unless its argument is auto-commit."""
import asyncio
import contextlib
import json
import os
import sys
import urllib.request

from aiokafka import AIOKafkaConsumer


def charge(order):
    body, headers = json.dumps({"order": order}).encode(), {"Idempotency-Key": order}
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).close()


async def main(is_automatic):
    async with AIOKafkaConsumer("payments", bootstrap_servers=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
                                group_id="billing", enable_auto_commit=is_automatic) as consumer:
        async for record in consumer:
            with contextlib.suppress(json.JSONDecodeError):
                await asyncio.to_thread(charge, json.loads(record.value)["order_id"])
            if not is_automatic:
                await consumer.commit()


asyncio.run(main("auto-commit" in sys.argv))
