"""A RabbitMQ worker with manual acknowledgments and publisher confirms, which reconnects after an error."""
import time

from .services import REQUEUE_PAUSE_SECONDS, Services, queue_message
from .wire import connect, variable

METHOD, HEADER, BODY = 1, 2, 3
START, START_OK, TUNE, TUNE_OK, OPEN, CLOSE = (10, 10), (10, 11), (10, 30), (10, 31), (10, 40), (10, 50)
OPEN_CHANNEL, CLOSE_CHANNEL, SELECT_CONFIRMS, DECLARE = (20, 10), (20, 40), (85, 10), (50, 10)
QOS, CONSUME, PUBLISH, DELIVER, ACK, REJECT, NACK = ((60, method) for method in (10, 20, 40, 60, 80, 90, 120))
EMPTY_TABLE, RESERVED = bytes(4), bytes(2)


def sized(data, width=1):
    return len(data).to_bytes(width, "big") + data


class Channel:
    def __init__(self, stream):
        self.stream, self.deliveries = stream, []
        self.queue = sized(variable("QUEUE").encode())

    def subscribe(self):
        self.stream.send(b"AMQP\0\0\x09\x01")
        self.wait_for(START)
        self.send(START_OK, EMPTY_TABLE + sized(b"PLAIN") + sized(b"\0guest\0guest", 4) + sized(b"en_US"))
        self.send(TUNE_OK, self.wait_for(TUNE)[:6] + bytes(2))  # no heartbeats
        host = variable("AMQP_URL").rpartition("/")[2].replace("%2F", "/").encode()  # the virtual host
        for method, arguments in ((OPEN, sized(host) + RESERVED), (OPEN_CHANNEL, b"\0"), (SELECT_CONFIRMS, b"\0"),
                                  (DECLARE, RESERVED + self.queue + b"\2" + EMPTY_TABLE),  # durable
                                  (QOS, bytes(4) + b"\0\1\0"),  # a prefetch of 1
                                  (CONSUME, RESERVED + self.queue + sized(b"shop") + b"\0" + EMPTY_TABLE)):
            self.send(method, arguments)
            self.wait_for((method[0], method[1] + 1))

    def send(self, method, arguments, *content):
        frames = zip((METHOD, HEADER, BODY), (bytes([0, method[0], 0, method[1]]) + arguments, *content))
        channel = method[0] != START[0]
        self.stream.send(b"".join(bytes([kind, 0, channel]) + sized(data, 4) + b"\xce" for kind, data in frames))

    def frame(self):
        self.stream.read(3)
        return self.stream.read(self.stream.number(4) + 1)[:-1] or self.frame()  # A heartbeat is empty.

    def wait_for(self, wanted):
        while True:
            frame = self.frame()
            method, arguments = (frame[1], frame[3]), frame[4:]
            if method in (CLOSE, CLOSE_CHANNEL, NACK):
                raise ConnectionError(arguments)
            if method == DELIVER:
                rest, header = arguments[1 + arguments[0]:], self.frame()
                self.deliveries.append((rest[:8], bool(rest[8]), header, self.frame() if any(header[4:12]) else b""))
            if method == wanted:
                return arguments


def serve_delivery(handler, channel):
    if not channel.deliveries:
        channel.wait_for(DELIVER)
    tag, is_redelivered, header, body = channel.deliveries.pop(0)

    def settle(failed):
        if failed:
            time.sleep(REQUEUE_PAUSE_SECONDS)
        channel.send(REJECT if failed else ACK, tag + bytes([bool(failed)]))

    def republish():
        time.sleep(REQUEUE_PAUSE_SECONDS)
        channel.send(PUBLISH, RESERVED + sized(b"") + channel.queue + b"\0", header, body)
        channel.wait_for(ACK)

    Services(handler, settle, republish).run([queue_message(body, None, is_redelivered)])


def serve(handler):
    while True:
        channel = Channel(connect(variable("AMQP_URL")))
        try:
            channel.subscribe()
            while True:
                serve_delivery(handler, channel)
        except OSError as error:
            print(error, flush=True)
            channel.stream.close()
