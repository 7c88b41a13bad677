"""Sockets, HTTP, SMTP and JSON without the standard library's slow imports."""
import _json
import _socket
import posix


def variable(name):
    return posix.environ[name.encode()].decode()


class JsonOptions:
    strict, object_hook, object_pairs_hook, array_hook = True, None, None, None
    parse_float, parse_int, parse_constant = float, int, float


def parse_json(data):
    """Returns None for invalid JSON."""
    try:
        return _json.make_scanner(JsonOptions)(data.decode().strip(), 0)[0]
    except (StopIteration, ValueError, SystemError):  # The last one stands for JSONDecodeError, which is not loaded.
        return None


class Stream:
    def __init__(self, socket):
        socket.setsockopt(_socket.IPPROTO_TCP, _socket.TCP_NODELAY, 1)
        self.socket, self.buffer = socket, b""
        self.send, self.close = socket.sendall, socket.close

    def fill(self):
        data = self.socket.recv(65536)
        if not data:
            raise ConnectionError("the connection was closed")
        self.buffer += data

    def read(self, size):
        while len(self.buffer) < size:
            self.fill()
        data, self.buffer = self.buffer[:size], self.buffer[size:]
        return data

    def number(self, size):
        return int.from_bytes(self.read(size), "big")

    def line(self):
        while b"\r\n" not in self.buffer:
            self.fill()
        line, self.buffer = self.buffer.split(b"\r\n", 1)
        return line.decode()

    def http_message(self):
        """Returns the words of the first line, the headers and the body."""
        first = self.line().split()
        pairs = (line.split(":", 1) for line in iter(self.line, ""))
        headers = {name.lower(): value.strip() for name, value in pairs}
        return first, headers, self.read(int(headers.get("content-length", 0)))


def connect(url):
    """Connects to the URL's port on loopback."""
    socket = _socket.socket()
    socket.connect((b"127.0.0.1", int(url.split("://")[-1].split("/")[0].rsplit(":", 1)[1])))
    return Stream(socket)


def http(url, method, path, body="", headers="", host="127.0.0.1"):
    stream = connect(url)
    try:
        stream.send(f"{method} {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n{headers}"
                    f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        first, response_headers, content = stream.http_message()
        return int(first[1]), response_headers, content
    finally:
        stream.close()


def smtp(url, recipient, subject):
    stream = connect(url)
    try:
        stream.line()
        for command in ("HELO localhost", "MAIL FROM:<shop@shop.test>", f"RCPT TO:<{recipient}>", "DATA",
                        f"To: {recipient}\r\nSubject: {subject}\r\n\r\nThank you.\r\n."):
            stream.send(command.encode() + b"\r\n")
            while (reply := stream.line())[3:4] == "-":
                pass
            if not reply.startswith(("2", "3")):
                raise OSError(reply)
    finally:
        stream.close()
