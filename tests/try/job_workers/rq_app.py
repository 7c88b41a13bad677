"""Adds an RQ job for the payment in its argument."""
import os
import sys

from redis import Redis
from rq import Queue, Retry

Queue(connection=Redis.from_url(os.environ["REDIS_URL"])).enqueue("credit.credit", sys.argv[1], retry=Retry(max=3))
