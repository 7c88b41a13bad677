"""A Lambda runtime for Python: loads $_HANDLER once, and calls it for each invocation."""
import decimal
import http.client
import importlib
import json
import logging
import os
import sys
import time
import traceback
from email.message import Message
from types import SimpleNamespace
from typing import Union


class Context:
    def __init__(self, headers: Message) -> None:
        self.aws_request_id = str(headers["Lambda-Runtime-Aws-Request-Id"])
        self.invoked_function_arn = headers["Lambda-Runtime-Invoked-Function-Arn"]
        self.function_name = os.environ["AWS_LAMBDA_FUNCTION_NAME"]
        self.function_version = os.environ["AWS_LAMBDA_FUNCTION_VERSION"]
        self.memory_limit_in_mb = os.environ["AWS_LAMBDA_FUNCTION_MEMORY_SIZE"]
        self.log_group_name = os.environ["AWS_LAMBDA_LOG_GROUP_NAME"]
        self.log_stream_name = os.environ["AWS_LAMBDA_LOG_STREAM_NAME"]
        self.identity = SimpleNamespace(cognito_identity_id=None, cognito_identity_pool_id=None)
        self.client_context = self.tenant_id = None
        self._deadline_ms = int(str(headers["Lambda-Runtime-Deadline-Ms"]))

    def get_remaining_time_in_millis(self) -> int:
        return max(0, self._deadline_ms - int(time.time() * 1000))

    def log(self, message: object) -> None:
        sys.stdout.write(str(message))


def call(path: str, body: Union[str, bytes, None] = None) -> "tuple[Message, bytes]":
    connection = http.client.HTTPConnection(os.environ["AWS_LAMBDA_RUNTIME_API"], timeout=None)
    connection.request("GET" if body is None else "POST", "/2018-06-01/runtime/" + path, body)
    response = connection.getresponse()
    content = response.read()
    connection.close()
    return response.headers, content


def report(path: str, error: Exception) -> None:
    traceback.print_exc()
    call(path + "/error", json.dumps({"errorType": type(error).__name__, "errorMessage": str(error)}))


def decimal_as_float(value: object) -> float:
    if isinstance(value, decimal.Decimal):
        return float(value)
    raise TypeError(f"{type(value).__name__} is not JSON serializable")


def main() -> None:
    logging.basicConfig()
    sys.path.insert(0, os.environ["LAMBDA_TASK_ROOT"])
    try:
        module, name = os.environ["_HANDLER"].rsplit(".", 1)
        handler = getattr(importlib.import_module(module.replace("/", ".")), name)
    except Exception as error:
        report("init", error)
        sys.exit(1)
    while True:
        headers, event = call("invocation/next")
        context = Context(headers)
        path = "invocation/" + context.aws_request_id
        os.environ["_X_AMZN_TRACE_ID"] = str(headers["Lambda-Runtime-Trace-Id"])
        try:
            returned = handler(json.loads(event), context)
            is_raw = isinstance(returned, bytes)
            result = returned if is_raw else json.dumps(returned, default=decimal_as_float).encode()
        except Exception as error:
            report(path, error)
        else:
            call(path + "/response", result)


main()
