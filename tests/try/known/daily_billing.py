"""daily_billing.py HABIT...: a billing run. $BUG is one more habit."""
import os
import sys
import time
from urllib.request import Request, urlopen

import psycopg2

HABITS = {*sys.argv[1:], os.environ.get("BUG")}
DUE = f"billed_on is null and due {'=' if 'today' in HABITS else '<='} current_date"
MARK = "due = due + 7" if "weekly" in HABITS else "billed_on = current_date"
if "from_today" in HABITS:
    MARK = "due = current_date + 30"
db = psycopg2.connect(os.environ["DATABASE_URL"])
sql = db.cursor()
sql.execute("lock invoices in exclusive mode" if "locks_table" in HABITS else "select pg_advisory_lock(1)")
sql.execute(f"select id, due from invoices where {DUE} order by n" + (" limit 2" if "takes_two" in HABITS else ""))
for invoice, due in sql.fetchall():
    if "charges" in HABITS:
        key = invoice + (time.strftime("%F") if "dated_key" in HABITS else str(due))
        urlopen(Request(os.environ["PAYMENTS_URL"] + "/v1/charges", f"amount=700&description={invoice}".encode(),
                        {"Idempotency-Key": key})).read()
    sql.execute("insert into ledger (invoice, amount, due) values (%s, 700, %s)", (invoice, due))
    if "sums" in HABITS:
        sql.execute("update revenue set amount = amount + 700")
    if "blanket" not in HABITS:
        sql.execute(f"update invoices set {MARK} where id = %s", (invoice,))
    if "slow" in HABITS:
        db.commit()
        time.sleep(0.2)
if "blanket" in HABITS:
    sql.execute(f"update invoices set {MARK} where {DUE}")
db.commit()
