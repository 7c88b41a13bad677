"""A correct billing run with a claim of 12 hours, so a crash makes a trial skip time.

It then runs the Python code in $ALWAYS, and that in $LATER once the clock is an hour past $STARTED.
With an argument, it only adds that renewal.
"""
import os
import shutil
import socket
import sqlite3
import sys
import time
import urllib.request
from pathlib import Path

now = time.time()
database = sqlite3.connect(os.environ.get("BILLING", "billing.db"), isolation_level=None, timeout=10)
database.execute("create table if not exists renewals (id primary key, due, paid default 0, locked_until default 0)")
if len(sys.argv) > 1:
    database.execute("insert into renewals (id, due) values (?, 0)", sys.argv[1:])
    sys.exit()
for (name,) in database.execute("select id from renewals where not paid and due <= ?", [now]).fetchall():
    if database.execute("update renewals set locked_until = ? where id = ? and locked_until < ?",
                        [now + 12 * 3600, name, now]).rowcount:
        form = f"amount=999&metadata[order_id]={name}".encode()
        urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", form,
                                                      {"Idempotency-Key": name}))
        database.execute("update renewals set paid = 1 where id = ?", [name])


def pause():
    Path(os.environ["SIGNALS"], "paused").touch()
    while not Path(os.environ["SIGNALS"], "resumed").exists():
        time.sleep(0.02)


def once():
    """True at the first call in a trial."""
    is_first = not Path(os.environ["TMPDIR"], "once").exists()
    Path(os.environ["TMPDIR"], "once").touch()
    return is_first


names = {"os": os, "shutil": shutil, "socket": socket, "sqlite3": sqlite3, "Path": Path, "pause": pause, "once": once}
exec(os.environ.get("ALWAYS", ""), names)
if now > float(os.environ["STARTED"]) + 3600 and not Path("tidied").exists():
    Path("tidied").touch()
    exec(os.environ.get("LATER", ""), names)
