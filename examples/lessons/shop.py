"""A webhook endpoint and a client for the payment provider. The lessons are in the files that import this one."""
import json
import os
import traceback
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Callable, Optional
from urllib.parse import urlencode
from urllib.request import Request, urlopen


@dataclass(frozen=True)
class Payment:
    id: str
    customer: str
    amount: int
    event_id: str = ""  # of the message that announced the payment


@dataclass(frozen=True)
class Response:
    id: str  # of the object that the provider created
    is_replay: bool  # the provider knew the idempotency key, and repeated its first response


def post(path: str, params: dict[str, object], headers: Optional[dict[str, str]] = None) -> Response:
    """Sends one request to the payment provider. Raises OSError after an error response or a timeout."""
    request = Request(os.environ["PAYMENTS_URL"] + path, urlencode(params).encode(), headers or {})
    with urlopen(request, timeout=10) as response:
        return Response(json.load(response)["id"], "Idempotent-Replayed" in response.headers)


def params_of(payment: Payment) -> dict[str, object]:
    return {"amount": payment.amount, "currency": "usd", "metadata[order_id]": payment.id}


def serve_events(handle: Callable[[Any], object]) -> None:
    """Acknowledges an event with 200 when `handle` returns. If it raises, the 500 makes the sender redeliver.

    An endpoint on the internet must also verify the event's signature.
    """
    class Webhook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            status = 200
            try:
                handle(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            except Exception:
                traceback.print_exc(limit=0)
                status = 500
            self.send_response_only(status)
            self.end_headers()

    class Server(ThreadingHTTPServer):
        request_queue_size = 128

    Server(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()


def serve(handle: Callable[[Payment], object]) -> None:
    """Calls `handle` for each Stripe event that announces a payment."""
    def handle_event(event: Any) -> None:
        if event["type"] == "payment_intent.succeeded":
            intent = event["data"]["object"]
            handle(Payment(intent["metadata"]["order_id"], intent["customer"], intent["amount"], event["id"]))

    serve_events(handle_event)
