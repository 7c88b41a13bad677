"""After an error of the provider, asks for a redelivery and also retries later: own_retries.py FORM [cron]

Bug: the retry has another idempotency key.
"""
import contextlib
import json
import os
import sys
import threading
import time
import urllib.request

import psycopg2
from shop import BUG, serve

FORM = sys.argv[1]
FORMS = {"due": ("now() + interval '20 min', null", "run_at <= now()"),
         "tomorrow": ("now() + interval '1 day', null", "run_at <= now()"),
         "aged": ("null, now()", "failed_at < now() - interval '30 min'")}
STORED_TIMES, IS_DUE = FORMS.get(FORM, ("null, null", "true"))


def query(text, *values):
    with contextlib.closing(psycopg2.connect(os.environ["DATABASE_URL"])) as database, database:
        cursor = database.cursor()
        cursor.execute(text, values)
        return cursor.fetchall() if cursor.description else []


def charge(payment, suffix):
    body = json.dumps({"order": payment, "amount": 999}).encode()
    headers = {"Idempotency-Key": payment + suffix}
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).read()
    query("insert into ledger values (%s, 999) on conflict do nothing", payment)


def retry_due_payments():
    for (payment,) in query("select payment from retries where " + IS_DUE):
        charge(payment, BUG)
        query("delete from retries where payment = %s", payment)


def purge_hourly():
    while True:
        time.sleep(3600)
        query("delete from ledger")


def sweep():
    while True:
        time.sleep(1500 if FORM == "swept_rarely" else 120)
        with contextlib.suppress(OSError, psycopg2.Error):
            retry_due_payments()
            if FORM == "purging":
                query("delete from ledger")


def pay(payment):
    try:
        charge(payment, "")
    except OSError:
        if FORM == "logged":
            query("insert into error_log values (%s)", payment)
        elif FORM == "timer":
            threading.Timer(300, charge, [payment, BUG]).start()
        else:
            query(f"insert into retries values (%s, {STORED_TIMES}) on conflict do nothing", payment)
        raise


def handle(event):
    if event["type"] == "payment_intent.succeeded":
        pay(event["data"]["object"]["metadata"]["order_id"])


if "cron" in sys.argv:
    retry_due_payments()
    for (unpaid,) in query("select payment from invoices except select payment from ledger"):
        pay(unpaid)
else:
    threading.Thread(target=sweep, daemon=True).start()
    if FORM == "logged":
        threading.Thread(target=purge_hourly, daemon=True).start()
    serve(handle)
