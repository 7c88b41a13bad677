"""An RQ task. With a payment as its argument, this adds a job."""
import os
import sys
import time

from redis import Redis
from rq import Queue, Retry, get_current_job

from credit import attempt

RETRIES = int(os.environ.get("RETRIES", 3))


def pay(payment):
    is_retry = get_current_job().retries_left < RETRIES
    if is_retry and "RETRIES" in os.environ:
        time.sleep(10)  # An interval would need a worker with a scheduler.
    attempt(payment, is_retry)


if __name__ == "__main__":
    Queue(connection=Redis.from_url(os.environ["REDIS_URL"])).enqueue("rq_app.pay", sys.argv[1], retry=Retry(RETRIES))
