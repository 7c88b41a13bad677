"""A Celery task that names no payment, and sends all waiting letters. It is acknowledged before its work."""
import os
import sys

from causes import mail, transaction
from celery import Celery

app = Celery("flushes", broker=os.environ["REDIS_URL"])


@app.task(name="flush", ignore_result=True)
def flush():
    with transaction() as sql:
        sql.execute("select id from orders where status = 'new' for update")
        for order, in sql.fetchall():
            mail(order, "Receipt")
            sql.execute("update orders set status = 'sent' where id = %s", (order,))


if __name__ == "__main__":
    with transaction() as adding:
        adding.execute("insert into orders values (%s) on conflict do nothing", (sys.argv[1],))
    flush.delay()
