"""A webhook endpoint whose threads all ask the database over one connection. Its relay looks for work that there never is."""
import http.server
import os
import threading
import time

import psycopg2

store = psycopg2.connect(os.environ["DATABASE_URL"])
store.autocommit = True


class Endpoint(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"])).decode()
        store.cursor().execute("begin")
        store.cursor().execute("insert into orders values (%s) on conflict do nothing", (order,))
        time.sleep(0.05)
        store.cursor().execute("commit")
        self.send_response(200)
        self.end_headers()


def relay(own):
    own.autocommit = True
    while True:
        time.sleep(0.1)
        own.cursor().execute("update orders set id = null where id = '' returning id")


store.cursor().execute("create table if not exists orders(id text unique)")
threading.Thread(target=relay, args=(psycopg2.connect(os.environ["DATABASE_URL"]),), daemon=True).start()
http.server.ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
