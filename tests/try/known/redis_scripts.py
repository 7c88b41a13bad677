"""An endpoint that runs the Lua script of its argument before it credits a payment once."""
import json
import os
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

import redis

store = redis.Redis.from_url(os.environ["REDIS_URL"])


class Hook(BaseHTTPRequestHandler):
    def do_POST(self):
        payment = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["id"]
        try:
            store.eval(sys.argv[1], 1, "lock:" + payment)
            store.set("credit:" + payment, 999)
            self.send_response(200)
        except redis.RedisError:
            self.send_response(500)
        self.end_headers()


HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Hook).serve_forever()
