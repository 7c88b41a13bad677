"""Serves a handler's requests with the real services."""
import _thread
import posix
import time

from .handler import Failure, Message, handle
from .stores import STORES, Leases
from .wire import http, parse_json, smtp, variable

PROVIDER_ERRORS = {402: "declined", 409: "conflict", 429: "limited"}
CARRIER = "api.carrier.test"
REQUEUE_PAUSE_SECONDS = 0.03
idle_connections, mutexes, remembered = {}, {}, {}


def queue_message(body, event, is_redelivered):
    """Returns None for an unreadable body."""
    fields = parse_json(body or b"")
    try:
        return Message(fields["payment_id"], event, fields["customer_id"], int(fields["amount"]),
                       fields["state"] == "pending", is_redelivered)
    except (KeyError, TypeError, ValueError):
        return None


class Process:
    def lock(self, key):
        mutexes.setdefault(key, _thread.allocate_lock()).acquire()

    def unlock(self, key):
        mutexes[key].release()

    def remember(self, key):
        mine = object()
        return remembered.setdefault(key, mine) is mine

    def sleep(self, duration_ms):
        time.sleep(duration_ms / 1000)

    def random(self):
        return "-" + posix.urandom(8).hex()

    def date(self):
        return time.strftime("-%Y-%m-%d")


class Services:
    """Serves one batch. `settle` takes the positions of the failed messages, and is called once."""

    def __init__(self, handler, settle, republish=None):
        self.handler, self.settle, self.republish = handler, settle, republish
        self.connections = {}
        self.token = posix.urandom(8).hex()

    def run(self, batch):
        requests = handle(self.handler, batch)
        request = next(requests)
        while request[:2] != ("source", "finish"):
            try:
                response = getattr(self, request[0])(*request[1:])
            except Failure as failure:
                print(*failure.args, flush=True)
                request = requests.throw(failure)
            else:
                request = requests.send(response)
        for kind, connection in self.connections.items():
            if self.handler["keeps_connections"]:
                idle_connections[kind].append(connection)
            else:
                connection.close()
        self.source(*request[1:])

    def source(self, operation, failed=()):
        if operation == "republish":
            self.republish()
        elif self.settle:
            settle, self.settle = self.settle, None
            settle(failed)

    def process(self, operation, *arguments):
        return getattr(Process(), operation)(*arguments)

    def store(self, operation, *arguments):
        kind = STORES[self.handler["store"]]
        if operation in ("commit", "rollback") and kind not in self.connections:
            return None  # The transaction ended with its connection.
        return self.call(kind, operation, arguments)

    def leases(self, operation, *arguments):
        return self.call(Leases, operation, (self.token, *arguments))

    def connection(self, kind):
        if kind not in self.connections:
            try:
                self.connections[kind] = idle_connections.setdefault(kind, []).pop()
            except IndexError:
                self.connections[kind] = kind(self.handler["tables"])
        return self.connections[kind]

    def call(self, kind, operation, arguments):
        try:
            return getattr(self.connection(kind), operation)(*arguments)
        except OSError as error:
            if kind in self.connections:
                self.connections.pop(kind).close()
            raise Failure("store", error) from error

    def mail(self, _, payment, subject):
        try:
            smtp(variable("SMTP_URL"), payment + "@customers.test", subject)
        except OSError as error:
            raise Failure("mail", error) from error

    def provider(self, path, key, payment, amount, currency, party):
        role = "customer" if path == "charges" else "destination"
        body = f'{{"order": "{payment}", "amount": {amount}, "currency": "{currency}", "{role}": "{party}"}}'
        headers = f"Idempotency-Key: {key}\r\n" if key else ""
        try:
            if path == "parcels":  # Plain HTTP saves the import of ssl.
                status = http(variable("HTTP_PROXY"), "POST", f"http://{CARRIER}/parcels", body, headers, CARRIER)[0]
            else:
                status = http(variable("PAYMENTS_URL"), "POST", "/v1/" + path, body, headers)[0]
        except OSError as error:
            raise Failure("network", error) from error
        if status >= 400:
            raise Failure("unavailable" if status >= 500 else PROVIDER_ERRORS.get(status, "invalid"), status)
