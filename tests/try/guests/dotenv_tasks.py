"""A correct Celery task that loads .env. With $OVERRIDE, the file outranks the environment for that variable."""
import os
import shlex
import sys
from pathlib import Path

import celery
import psycopg2

for word in shlex.split(Path(".env").read_text(), comments=True):
    name, _, value = word.partition("=")
    if name not in os.environ or name == os.environ.get("OVERRIDE"):
        os.environ[name] = value

app = celery.Celery("tasks", broker=os.environ["CELERY_BROKER_URL"])


@app.task(name="credit", acks_late=True)
def credit(payment):
    with psycopg2.connect(os.environ["DATABASE_URL"]) as database:
        database.cursor().execute("insert into ledger values (%s) on conflict do nothing", [payment])


if __name__ == "__main__":
    credit.delay(sys.argv[1])
