"""A webhook endpoint whose tables and statements have secrets: token_shop.py sqlite3|psycopg2 DESIGN.

The body is the payment's ID. Every secret contains "planted" or 7391.
"""
import importlib
import os
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

CLIENT = importlib.import_module(sys.argv[1])
SCHEMA = """
create table receipts (id text primary key, amount int, token text, secret text, note text);
create table shops (id int primary key, access_token text, password text, pin int, mailer text, credits int);
insert into shops values (1, 'planted-8841', 'planted', 73917391, 'smtp planted', 0);
"""


def handle(store, order):
    rows = store.cursor()
    rows.execute(f"select '{order}' from shops where mailer <> 'planted''s literal' and pin <> 73917391 /* planted */")
    rows.fetchall()
    rows.execute(f"insert into receipts values ('{order}', 999, 'planted-{os.urandom(4).hex()}-{order}', "
                 "'planted-first', 'sent with planted-8841') on conflict do nothing")
    if rows.rowcount:
        rows.execute("update shops set credits = credits + 5")
    elif sys.argv[2] == "replaces_secret":
        rows.execute(f"update receipts set secret = 'planted-other' where id = '{order}'")
    store.commit()


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        with closing(CLIENT.connect(os.environ["DATABASE_URL"])) as store:
            handle(store, self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


if sys.argv[2] == "migrate":
    with CLIENT.connect(os.environ["DATABASE_URL"]) as connection:
        for statement in SCHEMA.split(";")[:-1]:
            connection.cursor().execute(statement)
else:
    ThreadingHTTPServer.request_queue_size = 64
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
