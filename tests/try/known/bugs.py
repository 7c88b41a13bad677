"""Consumers with one bug each, which the docstring names. Usage: bugs.py HANDLER, or bugs.py PROGRAM [ARGUMENT]"""
import itertools
import json
import os
import select
import sys
import threading
import time
import urllib.request
from contextlib import closing, suppress

import psycopg2
import shop
from causes import mail, transaction

MUTEX = threading.Lock()
HANDLERS, PROGRAMS, CURRENT = {}, {}, {}


def handler(function):
    HANDLERS[function.__name__] = function
    return function


def program(function):
    PROGRAMS[function.__name__] = function
    return function


def run(text, *values):
    with transaction() as sql:
        sql.execute(text, values)
        return sql.fetchall() if sql.description else sql.rowcount


def autocommitting():
    connection = psycopg2.connect(os.environ["DATABASE_URL"])
    connection.autocommit = True
    return connection


def is_new(order):
    return run("insert into applied values (%s) on conflict do nothing", order)


def is_done(order):
    return run("select from applied where payment = %s", order)


def credit(order):
    run("insert into credits values (%s, 999)", order)


def credit_once(order, sql):
    sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
    if sql.rowcount:
        sql.execute("insert into credits values (%s, 999)", (order,))


def notify(order):
    urllib.request.urlopen(urllib.request.Request("https://chat.test/messages", json.dumps({"text": order}).encode()))


def redis():
    import redis as library
    return library.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=None)


@handler
def credit_then_record(order):
    """The credit and its record have separate commits."""
    if not is_done(order):
        credit(order)
        is_new(order)


@handler
def voucher_then_record(order):
    """The same, with a change of a shared row."""
    if not is_done(order):
        run("update rates set bonus = bonus + 1")
        is_new(order)


@handler
def record_unread(order):
    """It writes a record and never looks at the result."""
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        sql.execute("insert into credits values (%s, 999)", (order,))


@handler
def intent_only(order):
    """Its only record comes before the charge, and stops nothing."""
    is_new(order)
    shop.charge(order)
    run("update rates set bonus = bonus + 1")


@handler
def bonus_outside(order):
    """One write uses another connection than the transaction."""
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        if sql.rowcount:
            run("update rates set bonus = bonus + 1")


@handler
def update_unread(order):
    """It does not look at how many rows its conditional update changed."""
    with transaction() as sql:
        sql.execute("select from orders where id = %s and not thanked", (order,))
        if sql.rowcount:
            sql.execute("update orders set thanked = true where id = %s and not thanked", (order,))
            sql.execute("insert into credits values (%s, 50)", (order,))


@handler
def mutex(order):
    """Its lock works in one process."""
    with MUTEX, transaction() as sql:
        sql.execute("select from credits where payment = %s", (order,))
        if not sql.rowcount:
            sql.execute("insert into credits values (%s, 999)", (order,))


@handler
def recorded_in_finally(order):
    """It records a payment whose credit has failed."""
    if not is_done(order):
        try:
            credit(order)
        finally:
            is_new(order)


@handler
def strict_record(order):
    """Its record commits first, and makes a redelivery raise."""
    run("insert into applied values (%s)", order)
    credit(order)


@handler
def strict_record_then_charge(order):
    """The same before a charge."""
    run("insert into applied values (%s)", order)
    shop.charge(order)


@handler
def credit_then_charge(order):
    """The credit stays after a decline."""
    with transaction() as sql:
        credit_once(order, sql)
    shop.charge(order)


@handler
def charge_unread(order):
    """It takes a decline for a success."""
    try:
        shop.charge(order)
    except urllib.error.HTTPError as error:
        if error.code != 402:
            raise
    with transaction() as sql:
        credit_once(order, sql)


@handler
def default_price(order):
    """It charges a default after a failed read."""
    price = 100
    with suppress(Exception):
        (price,), = run("select bonus * 100 from rates, orders where id = %s", order)
    shop.charge(order, amount=price)


@handler
def record_then_mail(order):
    """The record commits before the mail."""
    if is_new(order):
        mail(order, "Receipt")


@handler
def mail_then_record(order):
    """Nothing locks the payment between the check and the record."""
    if not is_done(order):
        mail(order, "Receipt")
        is_new(order)


@handler
def mail_always(order):
    """Nothing records the mail."""
    mail(order, "Receipt")


@handler
def mail_after_credit(order):
    """The record guards only the credit."""
    with transaction() as sql:
        credit_once(order, sql)
    mail(order, "Receipt")


@handler
def mail_then_charge(order):
    """A failed charge rolls back the record of the mail."""
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        if sql.rowcount:
            mail(order, "Receipt")
            shop.charge(order)


@handler
def notify_always(order):
    """Nothing records the call."""
    notify(order)


@handler
def notify_after_credit(order):
    """The record guards only the credit."""
    with transaction() as sql:
        credit_once(order, sql)
    notify(order)


@handler
def key_of_a_minute(order):
    """Its record expires long before the sender's last retry."""
    if not redis().exists("seen:" + order):
        credit(order)
        redis().set("seen:" + order, 1, ex=60)


@handler
def global_order(order):
    """All requests share the variable that names the payment."""
    CURRENT["order"] = order
    shop.charge(order)
    with transaction() as sql:
        credit_once(CURRENT["order"], sql)


@handler
def refund_on_error(order):
    """It refunds a charge whose retry gets the first response again."""
    shop.charge(order)
    try:
        with transaction() as sql:
            credit_once(order, sql)
    except Exception:
        shop.post("/v1/refunds", order + "-refund", order=order, amount=999)
        raise


@handler
def cancel_on_error(order):
    """The same after any failure of its record."""
    shop.charge(order)
    try:
        is_new(order)
    except Exception:
        shop.post("/v1/refunds", "undo-" + order, order=order, amount=999)
        raise


@handler
def bonus_then_charge(order):
    """The bonus stays after a decline."""
    run("insert into ledger values (%s, 'bonus', 50) on conflict do nothing", order)
    shop.charge(order)


@handler
def running_is_done(order):
    """It accepts a copy of a payment that is still in progress."""
    if CURRENT.setdefault(order, threading.get_ident()) != threading.get_ident():
        return
    try:
        shop.charge(order)
    finally:
        del CURRENT[order]


@handler
def credit_after_deadlock(order):
    """After a deadlock, it repeats only the last statement."""
    with transaction() as sql:
        sql.execute("insert into ledger values (%s, 'payment', 999) on conflict do nothing", (order,))
        try:
            sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        except psycopg2.errors.DeadlockDetected:
            sql.connection.rollback()
            sql.execute("insert into applied values (%s) on conflict do nothing", (order,))


@handler
def begin_on_pool(order):
    """BEGIN and COMMIT use another connection than the writes."""
    with closing(autocommitting()) as first, closing(autocommitting()) as second:
        first.cursor().execute("begin")
        credit_once(order, second.cursor())
        first.cursor().execute("commit")


@handler
def new_key_after_error(order):
    """It takes a 5xx for proof that nothing was charged."""
    try:
        shop.charge(order)
    except urllib.error.HTTPError:
        shop.charge(order, order + "-again")


@handler
def time_in_request(order):
    """Each attempt sends another request under the same key."""
    shop.post("/v1/charges", order, order=order, amount=999, note=f"attempt {time.time_ns()}")


@handler
def credit_then_mail(order):
    """Only the delivery that commits the credit sends the mail."""
    with transaction() as sql:
        credit_once(order, sql)
        is_first = sql.rowcount
    if is_first:
        mail(order, "Receipt")


@handler
def bonus_in_autocommit(order):
    """One write goes past the transaction."""
    with transaction() as sql, closing(autocommitting()) as other:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        if sql.rowcount:
            other.cursor().execute("insert into credits values (%s, 50)", (order,))


@handler
def notify_then_record(order):
    """Nothing locks the payment between the check and the record."""
    if not is_done(order):
        notify(order)
        is_new(order)


@handler
def job_after_commit(order):
    """The job is added only by the delivery that commits the row."""
    if is_new(order):
        redis().lpush("jobs", order)


@handler
def job_in_transaction(order):
    """The job can run before its row exists."""
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        redis().lpush("jobs", order)
        time.sleep(0.01)


@handler
def letter_after_commit(order):
    """The same as job_after_commit, with a Celery task that gets only the number of its row."""
    from row_numbers import send
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        if not sql.rowcount:
            return
        sql.execute("insert into letters (address) values (%s) returning id", (order,))
        number, = sql.fetchone()
    send.delay(number)


@handler
def letter_in_transaction(order):
    """The same as job_in_transaction, with that task."""
    from row_numbers import send
    with transaction() as sql:
        sql.execute("insert into applied values (%s) on conflict do nothing", (order,))
        if sql.rowcount:
            sql.execute("insert into letters (address) values (%s) returning id", (order,))
            send.delay(sql.fetchone()[0])


@program
def popper():
    """A pop removes the job before its work."""
    while True:
        order = redis().brpop("jobs")[1]
        if len(sys.argv) > 2 or is_done(order):
            run("insert into ledger values (%s, 'job', 999) on conflict do nothing", order)


@program
def claimer():
    """A claim has no lease. With an argument, only a starting worker releases the claims."""
    if len(sys.argv) > 2:
        run("update orders set status = 'new' where status = 'processing'")
    while True:
        with suppress(Exception):
            for order, in run("update orders set status = 'processing' where status = 'new' returning id"):
                with transaction() as sql:
                    credit_once(order, sql)
                    sql.execute("update orders set status = 'done' where id = %s", (order,))
        time.sleep(0.5)


@program
def gives_up():
    """The first error gives a job the status that the argument names."""
    while True:
        with suppress(Exception):
            for order, in run("select id from orders where status = 'new'"):
                try:
                    with transaction() as sql:
                        credit_once(order, sql)
                        sql.execute("update orders set status = 'done' where id = %s", (order,))
                except psycopg2.Error:
                    run("update orders set status = %s where id = %s", sys.argv[2], order)
        time.sleep(0.5)


@program
def row_by_row():
    """Each row is one credit, so two rows rightly give two."""
    while True:
        with transaction() as sql:
            sql.execute("update letters set sent = true where not sent returning address")
            sql.executemany("insert into credits values (%s, 999)", sql.fetchall())
        time.sleep(0.2)


@program
def listener():
    """It looks for jobs after a notification. With an argument, it also looks at its start."""
    ear = autocommitting()
    ear.cursor().execute("listen orders")
    for is_woken in itertools.chain([len(sys.argv) > 2], itertools.repeat(True)):
        with suppress(psycopg2.Error):
            for order, in run("select id from orders where status = 'new'") if is_woken else ():
                if "separate" in sys.argv:
                    run("insert into ledger values (%s, 'job', 999) on conflict do nothing", order)
                with transaction() as sql:
                    credit_once(order, sql)
                    sql.execute("update orders set status = 'done' where id = %s", (order,))
        select.select([ear], [], [])
        ear.poll()


@program
def from_now():
    """It ignores the jobs from before its start."""
    old = run("select id from orders")
    while True:
        for order, in set(run("select id from orders where status = 'new'")) - set(old):
            with transaction() as sql:
                credit_once(order, sql)
                sql.execute("update orders set status = 'done' where id = %s", (order,))
        time.sleep(0.5)


@program
def dirty_flag():
    """A payment that does not finish leaves a folder, which keeps the next process from starting."""
    def handle_marked(event):
        order = event["data"]["object"]["metadata"]["order_id"]
        os.makedirs("busy/" + order, exist_ok=True)
        is_new(order)
        os.removedirs("busy/" + order)

    if os.path.exists("busy"):
        sys.exit("unclean shutdown")
    shop.serve(handle_marked)


@program
def by_event():
    """It deduplicates by the event's ID. With an argument, it does not look at the event's type."""
    def credit_event(event):
        with transaction() as sql:
            sql.execute("insert into applied values (%s) on conflict do nothing", (event["id"],))
            if sql.rowcount and (len(sys.argv) > 2 or event["type"] == "payment_intent.succeeded"):
                sql.execute("insert into credits values (%s, 999)", (event["data"]["object"]["id"],))

    shop.serve(credit_event)


def tickets():
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.queue_declare("tickets", durable=True)
    return channel


@program
def distrusts_redelivery():
    """It skips a redelivery."""
    channel = tickets()
    for method, _, body in channel.consume("tickets"):
        if not method.redelivered:
            is_new(json.loads(body)["id"])
        channel.basic_ack(method.delivery_tag)


@program
def tag_key():
    """The idempotency key is the delivery tag, which starts at 1 on each channel."""
    channel = tickets()
    for method, _, body in channel.consume("tickets"):
        order = json.loads(body)["id"]
        is_new(order)
        shop.charge(order, f"tag-{method.delivery_tag}")
        channel.basic_ack(method.delivery_tag)


@program
def loop_in_thread():
    """An error ends the thread that consumes, and not the process."""
    def consume():
        channel = tickets()
        for method, _, body in channel.consume("tickets"):
            is_new(json.loads(body)["id"])
            channel.basic_ack(method.delivery_tag)

    threading.Thread(target=consume).start()
    time.sleep(1e6)


@program
def exclusive_queue():
    """RabbitMQ deletes the queue when the worker disconnects."""
    import pika
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.queue_declare("tickets", exclusive=True)
    for method, _, body in channel.consume("tickets"):
        is_new(json.loads(body)["id"])
        channel.basic_ack(method.delivery_tag)


@program
def auto_ack():
    """RabbitMQ deletes each message on delivery."""
    for _, _, body in tickets().consume("tickets", auto_ack=True):
        is_new(json.loads(body)["id"])


def handle(event):
    if event["type"] == "payment_intent.succeeded":
        HANDLERS[sys.argv[1]](event["data"]["object"]["metadata"]["order_id"])


def stops_at_duplicate(event, _):
    """A Lambda handler. A duplicate ends its whole batch."""
    for record in event["Records"]:
        with transaction() as sql:
            credit_once(json.loads(record["body"])["order_id"], sql)
            if not sql.rowcount:
                return


def first_receipt_only(event, _):
    """A Lambda handler. It skips a message that was received before."""
    for record in event["Records"]:
        if record["attributes"]["ApproximateReceiveCount"] == "1":
            is_new(json.loads(record["body"])["order_id"])


def last_of_customer(event, _):
    """A Lambda handler. It adds one amount for each customer of a batch."""
    with transaction() as sql:
        customers = set()
        for payment in (json.loads(record["body"]) for record in event["Records"]):
            sql.execute("insert into applied values (%s) on conflict do nothing", (payment["id"],))
            customers |= {payment["customer_id"]} if sql.rowcount else set()
        sql.execute("update rates set bonus = bonus + %s", (len(customers),))


if __name__ == "__main__":
    PROGRAMS.get(sys.argv[1], lambda: shop.serve(handle))()
