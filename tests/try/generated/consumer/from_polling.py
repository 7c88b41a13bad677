"""A worker that polls a table of jobs in PostgreSQL. A job is delivered again when its lease expires."""
import time

from .services import Services, queue_message
from .stores import Postgres

POLL_SECONDS = 0.05
IS_DUE = "state <> 'done' and {lease} <= now()"
SELECT = "select id from {name} where " + IS_DUE + " order by {lease} limit 1"
CLAIM = ("update {name} set {lease} = now() + interval '500 ms', {counter} = {counter} + 1 "
         "where id = (%s) and " + IS_DUE + " returning id || ' ' || body")
RELEASE = "update {name} set {lease} = now() + interval '30 ms' where id = %s"
DELETE, COMPLETE = "delete from {name} where id = %s", "update {name} set state = 'done' where id = %s"


def serve_job(handler, database):
    """Returns whether the worker got a job."""
    jobs = handler["jobs"]
    chosen = database.on("jobs", SELECT) if jobs["selects_first"] else SELECT + " for update skip locked"
    job = chosen and database.on("jobs", CLAIM % chosen)
    if not job:
        return False
    number, body = job.split(" ", 1)

    def settle(failed):
        database.on("jobs", (RELEASE if failed else DELETE if jobs["deletes"] else COMPLETE) % number)

    Services(handler, settle).run([queue_message(body.encode(), "job-" + number, False)])
    return True


def serve(handler):
    database = None
    while True:
        try:
            database = database or Postgres({"jobs": handler["jobs"]})
            if serve_job(handler, database):
                continue
        except OSError as error:
            print(error, flush=True)
            if database:
                database.close()
            database = None
        time.sleep(POLL_SECONDS)
