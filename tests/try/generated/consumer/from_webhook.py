"""An endpoint for Stripe's events, with a thread for each request."""
import _socket
import _thread

from .handler import Message
from .services import Services
from .wire import Stream, parse_json, variable


def event_message(body):
    event = parse_json(body)
    try:
        intent = event["data"]["object"]
        return Message(intent["metadata"]["order_id"], event["id"], intent["customer"], int(intent["amount"]),
                       event["type"] != "payment_intent.succeeded")
    except (KeyError, TypeError, ValueError):
        return None


def respond(stream, status):
    try:
        stream.send(f"HTTP/1.1 {status} -\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".encode())
    except OSError:
        pass  # The sender will deliver the event again.
    stream.close()


def serve_request(handler, stream):
    try:
        message = event_message(stream.http_message()[2])
    except OSError:
        message = None
    if message is None:
        respond(stream, 400)
    else:
        Services(handler, lambda failed: respond(stream, 500 if failed else 200)).run([message])


def serve(handler):
    server = _socket.socket()
    server.setsockopt(_socket.SOL_SOCKET, _socket.SO_REUSEADDR, 1)
    server.bind((b"127.0.0.1", int(variable("PORT"))))
    server.listen(128)
    while True:
        _thread.start_new_thread(serve_request, (handler, Stream(_socket.socket(fileno=server._accept()[0]))))
