"""Lambda handlers that send mail. Bug: the welcome mail is recorded only after the next step."""
import contextlib
import fcntl
import json
import os
import smtplib
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from shop import BUG, sql

sql("create table if not exists processed (id primary key)")


def send(user, subject):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "localhost") as server:
        server.sendmail("shop@example.test", [user + "@example.test"], f"Subject: {subject}\r\n\r\nHello")


def send_once(user, subject, before_record=lambda: None):
    with open(f"{user}-{subject}.lock", "a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not sql("select 1 from processed where id = ?", user + subject):
            send(user, subject)
            before_record()
            sql("insert or ignore into processed values (?)", user + subject)


def welcome(event, next_step):
    user = json.loads(event["Records"][0]["Sns"]["Message"])["id"]
    if BUG:
        send_once(user, "Welcome", lambda: next_step(user))
    else:
        send_once(user, "Welcome")
        next_step(user)


def track(user):
    """The mail about an error is no repeat of the welcome mail."""
    try:
        urllib.request.urlopen(urllib.request.Request("https://analytics.test/users/" + user, b"{}", method="PUT"))
    except OSError:
        with contextlib.suppress(OSError):
            send(user, "Your account is delayed")
        raise


def then_call(event, _):
    welcome(event, track)


def in_parallel(event, _):
    """Bug: neither mail is recorded until both are sent."""
    user = json.loads(event["Records"][0]["Sns"]["Message"])["id"]
    if not sql("select 1 from processed where id = ?", user):
        with ThreadPoolExecutor() as pool:
            list(pool.map(send if BUG else send_once, [user, user], ["Welcome", "Receipt"]))
        sql("insert or ignore into processed values (?)", user)


def then_mail(event, _):
    welcome(event, lambda user: send_once(user, "Receipt"))
