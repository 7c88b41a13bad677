"""reminders.py HABIT...: a scheduled job that claims each reminder first, so a crash may lose one."""
import os
import smtplib
import sqlite3
import sys

HABITS = set(sys.argv[1:])
db = sqlite3.connect("shop.db", timeout=30, isolation_level=None)
db.execute("pragma synchronous = off")
for (member,) in db.execute("select id from members where not reminded").fetchall():
    claim = db.execute("update members set reminded = 1 where id = ? and not reminded", (member,))
    if claim.rowcount == 0 and "races" not in HABITS:
        continue
    try:
        with smtplib.SMTP(os.environ["SMTP_HOST"], int(os.environ["SMTP_PORT"]), "shop.test") as server:
            server.sendmail("shop@example.test", f"{member}@example.test", "Subject: Reminder\r\n\r\nHello")
    except smtplib.SMTPResponseException:
        if "keeps_claim" not in HABITS:
            db.execute("update members set reminded = 0 where id = ?", (member,))
