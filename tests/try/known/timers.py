"""Applications with their own daily timer. Usage: timers.py TIMER JOB runs one, and timers.py ID makes an invoice due.

With $BUG, each job has the mistake that its description names.
"""
import fcntl
import os
import smtplib
import sqlite3
import sys
import time
import urllib.request
from datetime import date

BUG = bool(os.environ.get("BUG"))


def connect():
    database = sqlite3.connect("shop.db", timeout=20, isolation_level=None)
    database.executescript("create table if not exists invoices (id text primary key, due text, is_done int,"
                           "  balance int default 0);"
                           "create table if not exists fees (invoice text, cents int)")
    return database


def select(database, operator="<="):
    query = f"select id from invoices where due {operator} ? and not is_done"
    return [invoice for invoice, in database.execute(query, [str(date.today())])]


def book(database, invoice, checks_claim=True):
    with database:
        database.execute("begin immediate")
        claim = database.execute("update invoices set is_done = 1 where id = ? and not is_done", [invoice])
        if claim.rowcount or not checks_claim:
            database.execute("insert into fees values (?, 250)", [invoice])


def claim(database):
    """Books a fee although another instance has claimed the invoice."""
    for invoice in select(database):
        book(database, invoice, checks_claim=not BUG)


def slow_claim(database):
    """Like claim, and takes so long that APScheduler would drop the tick of an instance that waits for it."""
    for invoice in select(database):
        time.sleep(2)
        book(database, invoice, checks_claim=not BUG)


def catch_up(database):
    """Selects only the invoices of today."""
    for invoice in select(database, "=" if BUG else "<="):
        book(database, invoice)


def mail(invoice):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as smtp:
        smtp.sendmail("shop@example.com", invoice + "@example.com", "Subject: Please pay\r\n\r\nThank you")


def remind(database):
    """Relies on its lock alone, and selects the invoices of today whether or not they are done."""
    with open(__file__) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        of_today = [row[0] for row in database.execute("select id from invoices where due = ?", [str(date.today())])]
        for invoice in of_today if BUG else select(database):
            mail(invoice)
            database.execute("update invoices set is_done = 1 where id = ?", [invoice])


def interest(database):
    """Adds a fee to each invoice in each tick, and not once for each day."""
    today = str(date.today())
    for invoice, in database.execute("select id from invoices").fetchall():
        with database:
            database.execute("begin immediate")
            query = "update invoices set due = date(?1, '+1 day') where id = ?2 and due <= ?1"
            if database.execute(query, [today, invoice]).rowcount or BUG:
                database.execute("insert into fees values (?, 250)", [invoice])


def forget_charge(database):
    """Always has its mistake: it never marks an invoice as done."""
    for invoice in select(database):
        body = f"amount=250&description={invoice}".encode()
        urllib.request.urlopen(os.environ["PAYMENTS_URL"] + "/v1/charges", body).close()


def forget_credit(database):
    """Like forget_charge, but adds to a balance in the invoice's own row."""
    for invoice in select(database):
        database.execute("update invoices set balance = balance + 500 where id = ?", [invoice])


def remind_twice(database):
    """Always has its mistake: the reminder goes out again a day after the first."""
    query = "select id from invoices where not is_done or due = date(?, '-1 day')"
    for invoice, in database.execute(query, [str(date.today())]).fetchall():
        mail(invoice)
        database.execute("update invoices set due = iif(is_done, '', ?), is_done = 1 where id = ?",
                         [str(date.today()), invoice])


def tick():
    globals()[sys.argv[2]](connect())


if len(sys.argv) == 2:
    connect().execute("insert into invoices (id, due, is_done) values (?, ?, 0)", [sys.argv[1], str(date.today())])
elif sys.argv[1] == "apscheduler":
    from apscheduler.schedulers.blocking import BlockingScheduler
    scheduler = BlockingScheduler()
    scheduler.add_job(tick, "cron", hour=0, minute=5)  # the first tick comes on the day after the start
    scheduler.start()
else:
    while True:
        tick()
        time.sleep(24 * 3600)
