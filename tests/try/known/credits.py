"""Records an order and runs a statement in one transaction: credits.py SQL. Bug: a duplicate runs it too."""
import contextlib
import os
import sys
import urllib.parse

from shop import BUG, serve

URL = urllib.parse.urlparse(os.environ["DATABASE_URL"])
if URL.scheme == "mysql":
    from pymysql import connect
    RECORD = "insert ignore into orders values (%s, 'paid')"
else:
    from psycopg2 import connect
    RECORD = "insert into orders values (%s, 'paid') on conflict do nothing"


def handle(event):
    if event["type"] != "payment_intent.succeeded":
        return
    with contextlib.closing(connect(host=URL.hostname, port=URL.port, user=URL.username, password=URL.password,
                                    database=URL.path[1:])) as database:
        cursor = database.cursor()
        cursor.execute(RECORD, [event["data"]["object"]["metadata"]["order_id"]])
        if cursor.rowcount or BUG:
            cursor.execute(sys.argv[1])
        database.commit()


serve(handle)
