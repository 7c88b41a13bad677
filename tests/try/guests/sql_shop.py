"""A webhook endpoint on an SQL database: sql_shop.py CLIENT DESIGN. The body is the payment's ID.

A comment "place: NAME" marks a line that a test expects in a report.
"""
import importlib
import os
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

CLIENT = importlib.import_module(sys.argv[1])
IS_MYSQL = sys.argv[1] in ("pymysql", "MySQLdb")
MARK = "insert ignore into seen values (%s)" if IS_MYSQL else "insert into seen values (%s) on conflict do nothing"


def connect(**options):
    if sys.argv[1] == "sqlite3":
        return CLIENT.connect(os.environ["SHOP_DB"])
    if not IS_MYSQL:
        return CLIENT.connect(os.environ["DATABASE_URL"])
    url = urlsplit(os.environ["DATABASE_URL"])
    return CLIENT.connect(host=url.hostname, port=url.port, user=url.username, password=url.password or "",
                          database=url.path[1:], **options)


def run(store, sql, *values):
    cursor = store.cursor()
    cursor.execute(sql.replace("%s", "?") if sys.argv[1] == "sqlite3" else sql, values)
    return cursor.rowcount


def two_commits(store, order):
    is_new = run(store, MARK, order)
    store.commit()  # place: first commit
    if is_new:
        run(store, "insert into credits (id) values (%s)", order)  # place: credit
        store.commit()


def one_commit(store, order):
    if run(store, MARK, order):
        run(store, "insert into credits (id) values (%s)", order)
    store.commit()


def autocommit(store, order):
    store.autocommit(True)
    if run(store, MARK, order):
        run(store, "insert into credits (id) values (%s)", order)


def second_begin(store, order):
    """In MySQL, BEGIN commits the open transaction."""
    store.begin()
    is_new = run(store, MARK, order)
    store.begin()
    if is_new:
        run(store, "insert into credits (id) values (%s)", order)
    store.commit()


def procedure(store, order):
    run(store, "call credit(%s)", order)
    store.commit()


def serializable(store, order):
    run(store, "set session transaction isolation level serializable")
    one_commit(store, order)


def swallows_error(store, order):
    """In MySQL, the transaction goes on after an error."""
    if run(store, MARK, order):
        try:
            run(store, "insert into credits (id) values (%s)", order)
        except CLIENT.Error as error:
            print("error", error.args[0])
    store.commit()


def needs_order(store, order):
    if not run(store, "select id from orders where id = %s", order):
        raise LookupError("no such order")
    one_commit(store, order)


def ignores_unknown_order(store, order):
    run(store, "update orders set status = 'paid' where id = %s", order)
    store.commit()


class Endpoint(BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"])).decode()
        status = 200
        try:
            with closing(connect()) as store:
                globals()[sys.argv[2]](store, order)
        except (CLIENT.Error, LookupError) as error:
            print("error", error.args[0])
            status = 500
        self.send_response(status)
        page = b"" if status == 200 else b"<html><title>Server Error</title><style></style></html>"
        self.send_header("Content-Length", str(len(page)))
        self.end_headers()
        if page:
            self.wfile.write(page)

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Endpoint).serve_forever()
