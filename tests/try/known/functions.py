"""Lambda handlers."""
import contextlib
import json
import time
import urllib.error
from pathlib import Path

from shop import BUG, charge


def order_of(record):
    return json.loads(record["body"])["order_id"]


def readable_orders(event):
    for record in event["Records"]:
        with contextlib.suppress(json.JSONDecodeError):
            yield order_of(record)


def poison(event, _):
    """Bug: one unreadable message deletes the good messages of its batch."""
    orders = []
    for record in event["Records"]:
        try:
            orders.append(order_of(record))
        except (ValueError, KeyError):
            if BUG:
                return
    for order in orders:
        charge(order)


def retried_batch(event, _):
    """Each charge is retried, as an SDK does. Bug: only the last failed message is reported."""
    failed = []
    for record in event["Records"]:
        for _attempt in range(3):
            try:
                charge(order_of(record))
                break
            except (OSError, ValueError, KeyError):
                time.sleep(0.01)
        else:
            failed.append({"itemIdentifier": record["messageId"]})
    return {"batchItemFailures": failed[-1:] if BUG else failed}


def rate_limit(event, _):
    """Bug: a 429 is taken for a final refusal."""
    for order in readable_orders(event):
        try:
            charge(order)
        except urllib.error.HTTPError as error:
            if error.code >= 500 or error.code == 409 or (error.code == 429 and not BUG):
                raise


def lease_of_timeout(event, context):
    """A claim lasts as long as the invocation may. Bug: a message whose claim is taken counts as done."""
    for order in readable_orders(event):
        claim = Path(order + ".claim")
        if claim.exists() and float(claim.read_text() or 0) > time.time():
            if BUG:
                continue
            raise RuntimeError("in progress")
        claim.write_text(str(time.time() + context.get_remaining_time_in_millis() / 1000))
        try:
            charge(order)
        finally:
            claim.unlink()
