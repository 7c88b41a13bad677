"""Daily jobs. Usage: schedules.py JOB runs one, and schedules.py JOB ID makes a plan due for it."""
import fcntl
import os
import smtplib
import sqlite3
import sys
import urllib.request
from datetime import date, timedelta

TODAY = date.today()
database = sqlite3.connect("shop.db", timeout=20, isolation_level=None)
database.execute("create table if not exists plans (id text primary key, balance int, due text, done_on text)")


def due_plans():
    rows = database.execute("select id, due from plans where due <= ?", [str(TODAY)]).fetchall()
    return [(plan, (TODAY - date.fromisoformat(due)).days + 1) for plan, due in rows]


def postpone(plan, amount=0):
    database.execute("update plans set balance = balance + ?, due = ? where id = ?",
                     [amount, str(TODAY + timedelta(1)), plan])


def mail(plan):
    with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"])) as smtp:
        smtp.sendmail("shop@example.com", plan + "@example.com", f"Subject: Plan {plan} is due\r\n\r\nPlease pay")


def renew(start, period):
    database.execute(f"update plans set due = date({start}, '{period}') where due <= ?", [str(TODAY)])


def rent_of_one_day():
    for plan, _ in due_plans():
        postpone(plan, 100)


def rent_of_each_day():
    for plan, days in due_plans():
        postpone(plan, 100 * days)


def renewal_from_today():
    renew(f"'{TODAY}'", "+30 days")


def renewal_from_due_date():
    renew("due", "+30 days")


def renewal_by_month():
    renew("due", "+1 month")


def mail_for_each_day():
    for plan, days in due_plans():
        for _ in range(days):
            mail(plan)
        postpone(plan)


def fee_mail_for_each_day():
    for plan, days in due_plans():
        for _ in range(days):
            mail(plan)
        postpone(plan, 100 * days)


def mail_for_today():
    for plan, _ in due_plans():
        mail(plan)
        postpone(plan)


def reminder_on_both_sides():
    """The reminder is meant for the day before the end, which is tomorrow. abs() also matches the day after."""
    for plan, due, done_on in database.execute("select id, due, done_on from plans").fetchall():
        days = (date.fromisoformat(due) - TODAY).days + 1
        if done_on is None or (abs(days) == 1 and done_on != str(TODAY)):
            mail(plan)
            database.execute("update plans set done_on = ? where id = ?", [str(TODAY), plan])


def second_fee():
    """A fee that was booked two days ago no longer counts as booked."""
    database.execute("create table if not exists fees (plan text, amount int)")
    for plan, days in due_plans():
        database.execute("begin")
        if database.execute("update plans set done_on = ?1 where id = ?2 and (done_on is null or ?3 and done_on < ?1)",
                            [str(TODAY), plan, days == 3]).rowcount:
            database.execute("insert into fees values (?, 250)", [plan])
        database.execute("commit")


def unrecorded_reminder():
    for plan, days in due_plans():
        if days == 1:
            mail(plan)


def key_with_date():
    for plan, _ in due_plans():
        urllib.request.urlopen(urllib.request.Request(
            os.environ["PAYMENTS_URL"] + "/v1/charges", f"amount=100&description={plan}".encode(),
            {"Idempotency-Key": f"{plan}-{TODAY}"})).close()
        renew("due", "+30 days")


if len(sys.argv) > 2:
    database.execute("insert into plans values (?, 0, ?, null)", [sys.argv[2], str(TODAY)])
else:
    with open(__file__) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        globals()[sys.argv[1]]()
