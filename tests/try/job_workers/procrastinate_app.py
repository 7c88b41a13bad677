"""Procrastinate. With a payment as its argument, this adds a job."""
import os
import sys

import procrastinate

from credit import attempt

app = procrastinate.App(connector=procrastinate.PsycopgConnector(conninfo=os.environ["DATABASE_URL"]))
RETRIES = os.environ.get("RETRIES")
RETRY = procrastinate.RetryStrategy(max_attempts=int(RETRIES), wait=10) if RETRIES else True


@app.task(name="pay", retry=RETRY, pass_context=True)
def pay(context, payment):
    attempt(payment, context.job.attempts > 0)


@app.periodic(cron="*/10 * * * *")
@app.task(name="rescue")
async def rescue(timestamp):
    for orphan in await app.job_manager.get_stalled_jobs():
        await app.job_manager.retry_job(orphan)


if __name__ == "__main__":
    with app.open():
        pay.defer(payment=sys.argv[1])
