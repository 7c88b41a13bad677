"""A custom Lambda runtime that reports the failed items of each SQS batch."""
from .services import Services, queue_message
from .wire import http, parse_json, variable


def call(method, path, body=""):
    return http(variable("AWS_LAMBDA_RUNTIME_API"), method, "/2018-06-01/runtime/invocation/" + path, body)


def serve_invocation(handler):
    _, headers, body = call("GET", "next")
    records = parse_json(body)["Records"]

    def settle(failed):
        items = ", ".join('{"itemIdentifier": "%s"}' % records[index]["messageId"] for index in failed)
        call("POST", headers["lambda-runtime-aws-request-id"] + "/response", '{"batchItemFailures": [%s]}' % items)

    Services(handler, settle).run([
        queue_message(record["body"].encode(), record["messageId"],
                      record["attributes"]["ApproximateReceiveCount"] != "1") for record in records])


def serve(handler):
    while True:
        serve_invocation(handler)
