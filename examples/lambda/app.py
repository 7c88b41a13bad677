"""A Lambda handler for SQS that charges each order once. In this folder: ackboard try trial.json"""
import json
import os
import urllib.request
from typing import Any


def charge(order: str) -> None:
    body = json.dumps({"order": order, "amount": 999}).encode()
    headers = {"Idempotency-Key": "charge-" + order}
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).close()


def handler(event: dict[str, Any], context: object) -> dict[str, Any]:
    failures = []
    for record in event["Records"]:
        try:
            charge(json.loads(record["body"])["order_id"])
        except (OSError, ValueError, KeyError):  # an unreadable message must not fail its whole batch
            failures.append({"itemIdentifier": record["messageId"]})
    return {"batchItemFailures": failures}
