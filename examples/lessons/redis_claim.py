"""Claims a payment in Redis for a short time, and marks it as done after the charge.

    ackboard try --webhook /webhook --jobs 1 --proxy redis=temporary --env TTL=1 -- python3 redis_claim.py
"""
import os

from redis import Redis

from keyed_charge import charge
from shop import Payment, serve

TTL = int(os.environ.get("TTL", "30"))  # seconds
r = Redis.from_url(os.environ["REDIS_URL"])


class Busy(Exception):
    """Another delivery has started the payment, and may never finish it."""


def handle(payment: Payment) -> None:
    key = f"claim:{payment.id}"
    if not r.set(key, "started", nx=True, ex=TTL):
        if r.get(key) == b"done":
            return  # ack
        raise Busy  # requeue
    charge(payment)  # with an idempotency key
    r.set(key, "done", ex=7 * 24 * 3600)
    # In redis.conf: appendonly yes


serve(handle)
