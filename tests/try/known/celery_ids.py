"""A Celery task. Bug: the key is the task's ID, which is new for each call of delay().

With BUG=unconfirmed, the broker does not confirm the publish of a retry, so a connection reset loses it.
"""
from celery import Celery

import shop

app = Celery()
app.conf.update(task_acks_late=True, task_reject_on_worker_lost=True, worker_enable_remote_control=False,
                broker_transport_options={"confirm_publish": shop.BUG != "unconfirmed"})


@app.task(bind=True, name="charge", autoretry_for=(OSError,), max_retries=None, default_retry_delay=0.2)
def charge(task, order):
    shop.charge(order, task.request.id if shop.BUG == "bug" else order)


app.worker_main(["worker", "--pool=solo", "--without-mingle", "--without-gossip", "--without-heartbeat"])
