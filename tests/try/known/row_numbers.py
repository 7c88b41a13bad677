"""A Celery task that gets only the number of its row. $BUG acknowledges it before its work."""
import os
import sys

from causes import BUG, mail, transaction
from celery import Celery

app = Celery("letters", broker=os.environ["REDIS_URL"])


@app.task(name="send", acks_late=not BUG, autoretry_for=(Exception,))
def send(number):
    with transaction() as sql:
        sql.execute("select address from letters where id = %s and not sent for update", (number,))
        for address, in sql.fetchall():
            mail(address, "Receipt")
            sql.execute("update letters set sent = true where id = %s", (number,))


if __name__ == "__main__":
    with transaction() as adding:
        adding.execute("insert into letters (address) values (%s) returning id", (sys.argv[1],))
        added, = adding.fetchone()
    send.delay(added)
