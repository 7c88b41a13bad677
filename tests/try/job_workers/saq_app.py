"""A SAQ worker with default timers. With a payment as its argument, this adds a job."""
import asyncio
import os
import sys

from saq import Queue

from credit import credit

queue = Queue.from_url(os.environ["REDIS_URL"])


async def pay(_, *, payment):
    await asyncio.to_thread(credit, payment)


async def add(payment):
    await queue.connect()
    await queue.enqueue("pay", payment=payment, retries=10, retry_delay=20)
    await queue.disconnect()


settings = {"queue": queue, "functions": [pay]}

if __name__ == "__main__":
    asyncio.run(add(sys.argv[1]))
