"""Webhook handlers with Redis: wallets.py HANDLER"""
import os
import pickle
import sys

import redis

from shop import BUG, serve

store = redis.Redis.from_url(os.environ["REDIS_URL"])


def pickled(order):
    """Bug: a duplicate is credited too."""
    def credit(pipe):
        wallet = pickle.loads(pipe.get("wallet") or pickle.dumps({"balance": 0}))
        if BUG or not pipe.exists("order:" + order):
            pipe.multi()
            pipe.mset({"order:" + order: "paid", "wallet": pickle.dumps({"balance": wallet["balance"] + 999})})

    store.transaction(credit, "wallet")


def handle(event):
    if event["type"] == "payment_intent.succeeded":
        globals()[sys.argv[1]](event["data"]["object"]["metadata"]["order_id"])


serve(handle)
