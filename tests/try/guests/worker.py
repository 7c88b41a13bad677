"""Workers of a queue, each broken in a way that people break them: worker.py DESIGN."""
import json
import os
import queue
import signal
import socket
import sqlite3
import subprocess
import sys
import threading
import time
import urllib.request
import uuid

import pika


def charge(order, key=None, path="/v1/charges"):
    fields = {"Idempotency-Key": key} if key else {}
    body = json.dumps({"order": order, "amount": 999}).encode()
    with urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + path, body, fields)) as answer:
        return json.load(answer)


def database():
    if "DATABASE_URL" in os.environ:
        import psycopg2

        return psycopg2.connect(os.environ["DATABASE_URL"])
    return sqlite3.connect(os.environ["SHOP_DB"], timeout=20, check_same_thread=False)


def rows(store, text, *values):
    cursor = store.cursor()
    cursor.execute(text if "DATABASE_URL" not in os.environ else text.replace("?", "%s"), values)
    return cursor.fetchall() if cursor.description else cursor.rowcount


def book(store, order):
    rows(store, "insert into payments(id) values (?)", order)


def acknowledge(channel, method):
    channel.basic_ack(method.delivery_tag)


# ---- what is broken ----


def naive(channel, method, order):
    charge(order)
    acknowledge(channel, method)


def ack_first(channel, method, order):
    acknowledge(channel, method)
    charge(order, order)


def ack_finally(channel, method, order):
    try:
        charge(order, order)
    finally:
        acknowledge(channel, method)


def swallow(channel, method, order):
    try:
        charge(order, order)
    except Exception as error:
        print("charge failed:", error)
    acknowledge(channel, method)


def check_then_act(channel, method, order):
    if not rows(store, "select id from payments where id = ?", order):
        charge(order)
        book(store, order)
        store.commit()
    acknowledge(channel, method)


def record_first(channel, method, order):
    if not rows(store, "select id from payments where id = ?", order):
        book(store, order)
        store.commit()
        charge(order, order)
    acknowledge(channel, method)


def delivery_key(channel, method, order):
    charge(order, "delivery-%d" % method.delivery_tag)
    acknowledge(channel, method)


def hash_key(channel, method, order):
    charge(order, "charge-%d" % hash(order))  # another number in each process
    acknowledge(channel, method)


def fresh_key(channel, method, order):
    charge(order, str(uuid.uuid4()))
    acknowledge(channel, method)


def charge_twice(channel, method, order):
    """Wrong without any fault."""
    charge(order, "first-" + order)
    charge(order, "second-" + order)
    acknowledge(channel, method)


handled = set()


def remember(channel, method, order):
    if order not in handled:
        charge(order)
        handled.add(order)
    acknowledge(channel, method)


def commit_late(channel, method, order):
    if not rows(store, "select id from payments where id = ?", order):
        book(store, order)
    acknowledge(channel, method)
    store.commit()


def commit_twice(channel, method, order):
    """The effect in one transaction, its record in the next."""
    if not rows(store, "select id from done where id = ?", order):
        book(store, order)
        store.commit()
        rows(store, "insert into done(id) values (?)", order)
    store.commit()
    acknowledge(channel, method)


def commit_in_function(channel, method, order):
    """The same, where the server says no more of the effect than "SELECT 1"."""
    if not rows(store, "select id from done where id = ?", order):
        rows(store, "select book(?)", order)
        store.commit()
        rows(store, "insert into done(id) values (?)", order)
    store.commit()
    acknowledge(channel, method)


def any_error_is_a_repeat(channel, method, order):
    try:
        rows(store, "insert into done(id) values (?)", order)
        book(store, order)
    except store.DatabaseError as error:
        assert error.pgcode == "57014"
        store.rollback()
    store.commit()
    acknowledge(channel, method)


def connects_each_time(channel, method, order, gives_back=True):
    try:
        own = database()
    except store.OperationalError as error:
        assert "too many clients" in str(error)
        return channel.basic_nack(method.delivery_tag, requeue=gives_back)
    book(own, order)
    own.commit()
    acknowledge(channel, method)


def drops_without_connection(channel, method, order):
    connects_each_time(channel, method, order, gives_back=False)


def conflict_is_a_repeat(channel, method, order, tries=1, begin="set transaction isolation level serializable"):
    for _ in range(tries):
        rows(store, begin)
        book(store, order)
        try:
            store.commit()
            break
        except store.DatabaseError as error:
            assert error.pgcode == "40001"
    acknowledge(channel, method)


def conflict_is_unexpected(channel, method, order):
    conflict_is_a_repeat(channel, method, order, begin="select 1")


def conflict_without_transaction(channel, method, order):
    store.autocommit = True
    try:
        book(store, order)
    except store.DatabaseError as error:
        assert error.pgcode == "40001"
    acknowledge(channel, method)


def conflict_is_tried_again(channel, method, order):
    conflict_is_a_repeat(channel, method, order, tries=2)


def mark_elsewhere(channel, method, order):
    """As with SETNX of Redis: the mark is taken back after an error, but nobody does that after a death."""
    mark = "%s/%s" % (os.environ["NOTES"], order)
    if not os.path.exists(mark):
        open(mark, "w").close()
        try:
            book(store, order)
            store.commit()
        except Exception:
            os.remove(mark)
            raise
    acknowledge(channel, method)


def unfenced_lease(channel, method, order):
    """Goes on although its lease of 3 s has ended."""
    lease = "%s/%s" % (os.environ["NOTES"], order)
    if os.path.exists(lease) and time.time() < os.path.getmtime(lease) + 3:
        return channel.basic_nack(method.delivery_tag)
    if not os.path.exists(lease + ".done"):
        open(lease, "w").close()
        charge(order)
        open(lease + ".done", "w").close()
    acknowledge(channel, method)


def in_thread(channel, method, order):
    threading.Thread(target=charge, args=(order, order)).start()
    acknowledge(channel, method)


def retry(channel, method, order):
    for _ in range(3):
        try:
            charge(order)
            break
        except OSError:
            time.sleep(0.01)
    acknowledge(channel, method)


def requeue(channel, method, order):
    try:
        charge(order)
        acknowledge(channel, method)
    except OSError:
        channel.basic_nack(method.delivery_tag, requeue=True)


def skip_redelivered(channel, method, order):
    if not method.redelivered:
        charge(order, order)
    acknowledge(channel, method)


def refuse(channel, method, order):
    """With no dead-letter queue, what is refused is gone."""
    try:
        charge(order, order)
        acknowledge(channel, method)
    except OSError:
        channel.basic_nack(method.delivery_tag, requeue=False)


def mail_twice(channel, method, order):
    charge(order, order)
    charge(order, path="/v1/emails")
    acknowledge(channel, method)


# ---- what holds ----


def keyed(channel, method, order):
    charge(order, "charge-" + order)
    acknowledge(channel, method)


def one_transaction(channel, method, order):
    if rows(store, "insert into payments(id) values (?) on conflict do nothing", order):
        charge(order, order)
    store.commit()
    acknowledge(channel, method)


def impatient(channel, method, order):
    """Ends when its broker does not answer soon, as all do after a while; and takes longer than that for a job."""
    time.sleep(0.6)
    keyed(channel, method, order)


def pool(channel, method, order):
    """As pika's own example does it: works in threads, acknowledges in its own."""

    def work():
        charge(order, order)
        channel.connection.add_callback_threadsafe(lambda: acknowledge(channel, method))

    threading.Thread(target=work).start()


def deaf(channel, method, order):
    """Does not end when it is asked to."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    keyed(channel, method, order)


def parent(channel, method, order):
    """Leaves a process behind that has left its group, as a daemon does. It writes down which."""
    child = subprocess.Popen(["sleep", "1000"], start_new_session=True)
    with open(os.environ["CHILDREN"], "a") as file:
        print(child.pid, file=file)
    keyed(channel, method, order)


def requeue_keyed(channel, method, order):
    try:
        charge(order, order)
        acknowledge(channel, method)
    except OSError:
        channel.basic_nack(method.delivery_tag, requeue=True)


def retry_queue(channel, method, order):
    """What it refuses comes back from a queue with a time to live."""
    refuse(channel, method, order)


def retry_with_new_key(channel, method, order):
    """Broken: a copy waits in a retry queue, and its key has the number of the attempt in it."""
    attempt = message.get("attempt", 1)
    try:
        charge(order, "%s-%d" % (order, attempt))
    except OSError:
        channel.basic_publish("", payments + ".retry", json.dumps({"order_id": order, "attempt": attempt + 1}))
    acknowledge(channel, method)


def republish(channel, method, order):
    """After an error a copy goes to the end of its own queue."""
    try:
        charge(order, order)
    except OSError:
        channel.basic_publish("", payments, json.dumps({"order_id": order}))
    acknowledge(channel, method)


def countdown(channel, method, order):
    """As Celery retries: the copy comes at once, and is kept unacknowledged until it is due."""
    if message.get("amount"):
        return republish(channel, method, order)
    countdown.publisher = pika.BlockingConnection(where)  # a newer connection that replaces none
    channel.connection.call_later(7, lambda: keyed(channel, method, order))


def child(channel, method, order, gives_back=True):
    """A child process does the work, and ends with 1 after an error."""
    if os.fork() == 0:
        try:
            charge(order, order)
            os._exit(0)
        finally:
            os._exit(1)
    status = os.wait()[1]
    if status == 0 or (os.WIFSIGNALED(status) and not gives_back):
        return acknowledge(channel, method)
    channel.basic_nack(method.delivery_tag)


def child_is_written_off(channel, method, order):
    """Broken, as Celery is by default: the job of a child that was killed is acknowledged."""
    child(channel, method, order, gives_back=False)


def chatty(channel, method, order):
    """Publishes a sign of life, as Celery does every 2 s."""
    channel.basic_publish("", "monitoring", b"alive")
    keyed(channel, method, order)


def keeps_it(channel, method, order):
    open(os.environ["MARK"], "w").close()


def undeclared(channel, method, order):
    """Its queue is made by somebody else."""
    keyed(channel, method, order)


def two_readers(channel, method, order):
    """Two processes read the queue."""
    keyed(channel, method, order)


def half_open(channel, method, order):
    """Another of its connections is still being made."""
    keyed(channel, method, order)


def tell_once(channel, method, order):
    """The message to the warehouse is lost when it dies after the charge: a repeat finds its own note."""
    note = "%s/%s" % (os.environ["NOTES"], order)
    if not os.path.exists(note):
        charge(order, order)
        open(note, "w").close()
        channel.basic_publish("", "shipments", order.encode())
    acknowledge(channel, method)


def together(channel, method, order):
    """Several at once, and one acknowledgment for all before it, finished or not."""
    def work():
        time.sleep(0.3 if int(order[-1]) % 2 else 0.01)
        try:
            charge(order, order)
            channel.connection.add_callback_threadsafe(lambda: channel.basic_ack(method.delivery_tag, multiple=True))
        except OSError:
            channel.connection.add_callback_threadsafe(lambda: channel.basic_nack(method.delivery_tag))
    threading.Thread(target=work).start()


def ends_with_broker(channel, method, order):
    """The process ends when its connection does, while a request is on its way."""
    def work():
        charge(order)
        channel.connection.add_callback_threadsafe(lambda: channel.basic_ack(method.delivery_tag))
    threading.Thread(target=work, daemon=True).start()


def outbox(channel, method, order):
    """What it has to tell lies in its outbox first, from where `relay` publishes it."""
    charge(order, order)
    open("%s/%s" % (os.environ["NOTES"], order), "w").close()
    acknowledge(channel, method)


def fallback(channel, method, order):
    """Publishes by itself. Its relay looks now and then for what was left out."""
    charge(order, order)
    note = "%s/%s" % (os.environ["NOTES"], order)
    open(note, "w").close()
    acknowledge(channel, method)
    channel.basic_publish("", "shipments", order.encode())
    os.remove(note)


def relay():
    time.sleep(5 if design == "fallback" else 0)
    channel = pika.BlockingConnection(pika.URLParameters(os.environ["AMQP_URL"])).channel()
    channel.confirm_delivery()  # else what was sent in its last moment is lost
    while True:
        for order in os.listdir(os.environ["NOTES"]):
            channel.basic_publish("", "shipments", order.encode())
            os.remove("%s/%s" % (os.environ["NOTES"], order))
        time.sleep(0.2)


def inbox(channel, method, order):
    rows(store, "insert into inbox values (?, now()) on conflict do nothing", order)
    store.commit()
    acknowledge(channel, method)


def inbox_in_two_steps(channel, method, order):
    """Its relay books a payment in one transaction, and ticks it off in the next."""
    inbox(channel, method, order)


def inbox_in_two_steps_acked_late(channel, method, order):
    """Its relay has finished by the time that the message is acknowledged."""
    rows(store, "insert into inbox values (?, now()) on conflict do nothing", order)
    store.commit()
    time.sleep(0.4)
    acknowledge(channel, method)


def inbox_in_two_steps_polled_late(channel, method, order):
    """Only the first process polls at once, so the first run shows too short a period."""
    inbox(channel, method, order)


def empty_inbox(own):
    period = 0.2
    if design.endswith("polled_late"):
        note = os.environ["NOTES"] + "/has-polled"
        period = 0.9 if os.path.exists(note) else 0.06
        open(note, "w").close()
    while True:
        time.sleep(period)
        leased = rows(own, "update inbox set due = now() + '4 s' where due < now() returning id")
        own.commit()
        for (order,) in leased:
            book(own, order)
            if design.startswith("inbox_in_two_steps"):
                own.commit()
            rows(own, "update inbox set due = null where id = ?", order)
            own.commit()


pending = queue.Queue()


def every_third(channel, method, order):
    """One acknowledgment for three, or for what there is after a while."""
    charge(order, order)
    pending.put(method.delivery_tag)
    if pending.qsize() == 3:
        flush(channel)
    elif pending.qsize() == 1:
        channel.connection.call_later(0.3, lambda: flush(channel))


def flush(channel):
    last = 0
    while not pending.empty():
        last = pending.get()
    if last:
        channel.basic_ack(last, multiple=True)


def poll(channel):
    while True:
        method, _, body = channel.basic_get(payments)
        if method:
            try:
                keyed(channel, method, json.loads(body)["order_id"])
            except json.JSONDecodeError:
                channel.basic_reject(method.delivery_tag, requeue=False)
        else:
            time.sleep(0.02)


design = sys.argv[1]
payments = os.environ.get("QUEUE", "payments")
if "SHOP_DB" in os.environ or "DATABASE_URL" in os.environ:
    store = database()
    rows(store, "create table if not exists payments(id varchar(40)%s)" % (" unique" if design == "one_transaction" else ""))
    rows(store, "create table if not exists done(id varchar(40))")
    if design == "commit_in_function":
        rows(store, "create or replace function book(text) returns void language sql as 'insert into payments values ($1)'")
    if design.startswith("inbox"):
        rows(store, "create table if not exists inbox(id varchar(40) unique, due timestamptz)")
    store.commit()
if design.startswith("inbox"):
    threading.Thread(target=empty_inbox, args=(database(),), daemon=True).start()
where = pika.URLParameters(os.environ["AMQP_URL"])
if design == "impatient":
    where.stack_timeout = 0.5
if design == "half_open":
    other = socket.create_connection((where.host, where.port))
    other.sendall(b"AMQP\0\0\x09\x01")
if design == "two_readers":
    os.fork()
channel = pika.BlockingConnection(where).channel()
if "DELAY_MS" in os.environ:
    leads_to = lambda queue: {"x-dead-letter-exchange": "", "x-dead-letter-routing-key": queue}
    channel.queue_declare(payments + ".retry", arguments={"x-message-ttl": int(os.environ["DELAY_MS"]), **leads_to(payments)})
    channel.queue_declare(payments, arguments=leads_to(payments + ".retry"))
elif design != "undeclared":
    channel.queue_declare(payments, durable=True)
if design == "poll":
    poll(channel)
if design == "fallback":
    channel.confirm_delivery()
if design in ("outbox", "fallback"):
    threading.Thread(target=relay, daemon=True).start()
if design != "auto_ack":
    channel.basic_qos(prefetch_count=int(os.environ.get("PREFETCH", "0")))


def handle(channel, method, properties, body):
    global message
    try:
        message = json.loads(body)
    except ValueError:
        if design != "auto_ack":
            channel.basic_reject(method.delivery_tag, requeue=False)
        return
    order = message["order_id"]
    if design == "auto_ack":
        charge(order, order)
    elif design == "message_key":
        charge(order, properties.message_id)
        acknowledge(channel, method)
    else:
        globals()[design](channel, method, order)


channel.basic_consume(payments, handle, auto_ack=design == "auto_ack")
channel.start_consuming()
