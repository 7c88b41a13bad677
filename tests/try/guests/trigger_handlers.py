"""Lambda handlers for each trigger, and for the details of AWS's Python runtime."""
import base64
import hmac
import json
import os
import pathlib
import time
import urllib.request


def charge(order, key=None):
    body, headers = json.dumps({"order": order, "amount": 999}).encode(), {"Idempotency-Key": key or order}
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).close()


def order_in_sns(event):
    record, = event["Records"]
    return json.loads(record["Sns"]["Message"])["order_id"]


def sns(event, _context):
    charge(order_in_sns(event))


def sns_with_subject(event, context):
    notification = event["Records"][0]["Sns"]
    assert notification["Subject"] == "paid" and notification["MessageAttributes"]["kind"]["Value"] == "card"
    sns(event, context)


def sns_request_id_key(event, context):
    charge(order_in_sns(event), context.aws_request_id)


def sns_returns_error(event, context):
    try:
        sns(event, context)
    except OSError:
        return {"statusCode": 500}


def eventbridge(event, _context):
    assert event["detail-type"] == "Order Paid" and event["source"] == "shop"
    charge(event["detail"]["order_id"], event["id"])


def gateway(event, _context):
    header = event["headers"]["stripe-signature" if event.get("version") == "2.0" else "Stripe-Signature"]
    parts = dict(part.split("=") for part in header.split(","))
    signed = f"{parts['t']}.{event['body']}".encode()
    if parts["v1"] != hmac.digest(os.environ.get("SECRET", "whsec_ackboard").encode(), signed, "sha256").hex():
        return {"statusCode": 400, "body": "wrong signature"}
    charge(json.loads(event["body"])["data"]["object"]["id"])
    return {"statusCode": 200, "body": ""}


def gateway_status_on_error(event, _context):
    assert event["resource"] == "/orders/{id}" and event["requestContext"]["authorizer"]["user"] == "ann"
    try:
        charge(json.loads(base64.b64decode(event["body"]))["order_id"])
        assert event["pathParameters"]["id"] == json.loads(base64.b64decode(event["body"]))["order_id"]
    except OSError:
        return {"statusCode": int(os.environ["STATUS"])}
    return {"statusCode": 201}


def gateway_with_cookie(event, context):
    assert event["cookies"][0].startswith("session=") and event["headers"]["authorization"].startswith("Bearer ")
    charge(json.loads(event["body"])["order_id"], context.aws_request_id)


def gateway_without_status(event, context):
    gateway(event, context)
    return {"received": True}


def returns_bytes(event, context):
    context.log(f"{context.identity.cognito_identity_id} {context.tenant_id}\n")
    failures = []
    for record in event["Records"]:
        try:
            charge(json.loads(record["body"])["order_id"])
        except OSError:
            failures.append({"itemIdentifier": record["messageId"]})
    return json.dumps({"batchItemFailures": failures}).encode()


def leases(event, context):
    """Like Powertools, it claims a payment until its invocation would time out."""
    for record in event["Records"]:
        order = json.loads(record["Sns"]["Message"] if "Sns" in record else record["body"])["order_id"]
        claim = pathlib.Path(os.environ["CLAIMS"], order)
        if claim.exists() and float(claim.read_text()) > time.time():
            raise RuntimeError("in progress")
        claim.write_text(str(time.time() + context.get_remaining_time_in_millis() / 1000))
        try:
            charge(order)
        finally:
            claim.unlink()
