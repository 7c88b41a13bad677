"""billing_run.py HABIT...: a scheduled job that books a fee for each due loan, in SQLite or at $DATABASE_URL."""
import fcntl
import os
import socket
import sqlite3
import sys
import time

HABITS = set(sys.argv[1:])
LEASE = float(os.environ.get("LEASE", 600))
if "postgres" in HABITS:
    import psycopg2
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    connection.autocommit = True
else:
    connection = sqlite3.connect("shop.db", timeout=30, isolation_level=None)
    connection.execute("pragma synchronous = off")


def sql(text):
    cursor = connection.cursor()
    cursor.execute(text)
    return cursor.fetchall() if cursor.description else cursor.rowcount


def redis(*words):
    with socket.create_connection(("127.0.0.1", int(os.environ["LOCK_PORT"]))) as server:
        parts = "".join(f"${len(str(each))}\r\n{each}\r\n" for each in words)
        server.sendall(f"*{len(words)}\r\n{parts}".encode())
        return server.recv(100).startswith(b"+OK")


def lock():
    if "flock" in HABITS:
        mode = fcntl.LOCK_EX | (0 if "waits" in HABITS else fcntl.LOCK_NB)
        fcntl.flock(os.open("flock", os.O_CREAT | os.O_WRONLY), mode)
    if "lock_file" in HABITS:
        if "expires" in HABITS and os.path.exists("lock") and time.time() - os.path.getmtime("lock") > LEASE:
            os.remove("lock")
        open("lock", "x").close()
    if "lease" in HABITS:
        sql(f"delete from locks where until < {time.time()}")
        return sql(f"insert into locks values ('fees', {time.time() + LEASE}) on conflict do nothing")
    if "racy" in HABITS:
        if sql("select * from locks"):
            return False
        sql("insert into locks values ('fees', null) on conflict do nothing")
    if "lock_row" in HABITS:
        return sql("insert into locks values ('fees', null) on conflict do nothing")
    if "redis" in HABITS:
        return redis("SET", "lock", "1", "NX", *(("EX", int(LEASE)) if "expires" in HABITS else ()))
    return "advisory" not in HABITS or sql("select pg_try_advisory_lock(1)")[0][0]


def unlock():
    if "lock_file" in HABITS:
        os.remove("lock")
    if HABITS & {"lease", "lock_row", "racy"}:
        sql("delete from locks")
    if "redis" in HABITS:
        redis("DEL", "lock")


def book(loan):
    if "mails" in HABITS:
        import smtplib
        if "mails_once" in HABITS:
            HABITS.remove("mails")
        to = "office" if "reports" in HABITS else loan
        with smtplib.SMTP("127.0.0.1", int(os.environ["SMTP_PORT"])) as server:
            server.sendmail("shop@example.com", f"{to}@example.com", "Subject: Overdue\n\nPlease pay.")
    if "charges" in HABITS:
        from urllib.request import Request, urlopen
        urlopen(Request(os.environ["PAYMENTS_URL"] + "/v1/charges", f"amount=250&description={loan}".encode(),
                        {} if "no_key" in HABITS else {"Idempotency-Key": loan})).read()
    mark = "update loans set is_charged = true where not is_charged"
    if "marks_all" not in HABITS:
        mark += f" and id = '{loan}'"
    if "marks_first" in HABITS:
        sql(mark)
    sql("begin")
    is_first = not HABITS & {"marks_last", "never_marks"} and sql(mark)
    if is_first or "claims" not in HABITS:
        sql(f"insert into fees values ('{loan}', 250)")
    sql("commit")
    if "marks_last" in HABITS:
        sql(mark)


def book_daily():
    sql("begin immediate")
    if sql("insert into locks values (current_date, null) on conflict do nothing"):
        if "marks_first" in HABITS:
            sql("commit")
            sql("begin immediate")
        sql("insert into fees select id, 250 from loans")
    sql("commit")


if "daily" in HABITS:
    book_daily()
elif lock():
    limit = " limit 1" if "takes_one" in HABITS else ""
    for due, in sql("select id from loans where not is_charged order by id" + limit):
        book(due)
    unlock()
elif "always_unlocks" in HABITS:
    unlock()
