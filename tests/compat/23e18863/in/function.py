"""A Lambda handler that retries its charge $TRIES times, 0.2 s apart, and then drops the message."""
import json, os, socket, time


def handler(event, context):
    host, port = os.environ["PAYMENTS_URL"].split("/")[2].split(":")
    for record in event["Records"]:
        order = json.loads(record["body"])["id"]
        body = f"amount=999&metadata[order_id]={order}"
        for _ in range(int(os.environ["TRIES"])):
            with socket.create_connection((host, int(port))) as provider:
                provider.sendall(f"POST /v1/charges HTTP/1.1\r\nHost: {host}:{port}\r\nIdempotency-Key: {order}\r\nConnection: close\r\n"
                                 f"Content-Type: application/x-www-form-urlencoded\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
                if provider.makefile("rb").readline().split()[1] == b"200":
                    break
            time.sleep(0.2)
# flake8: noqa
