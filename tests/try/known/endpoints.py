"""Webhook handlers with SQLite or without a store: endpoints.py HANDLER"""
import collections
import contextlib
import sys
import threading
import time
import urllib.error

from shop import BUG, charge, post, serve, sql, transaction

pool = threading.Semaphore(3)  # stands for a pool of three connections
customer_locks = collections.defaultdict(threading.Lock)


def key_by_tenant(event, order):
    """Bug: one record stands for all payments of a tenant."""
    key = event["data"]["object"]["tenant_id"] if BUG else order
    if not sql("select 1 from paid where id = ?", key):
        charge(order)
        sql("insert or ignore into paid values (?)", key)


def two_events_at_once(event, order):
    """Bug: the key is the event's ID, so a second event during the charge charges again."""
    if not sql("select 1 from paid where id = ?", order):
        charge(order, event["id"] if BUG else order)
        sql("insert or ignore into paid values (?)", order)


def customer_lock(event, order):
    """Bug: a duplicate returns without releasing its customer's lock."""
    with contextlib.ExitStack() as held:
        held.enter_context(customer_locks[event["data"]["object"]["customer"]])
        if not sql("insert or ignore into credits values (?, 999) returning id", order) and BUG:
            held.pop_all()


def declined_twice(_, order):
    """Bug: any stored result is taken for a charge, so the duplicate of a declined payment becomes paid."""
    status = "paid"
    if not (BUG and sql("select 1 from orders where id = ?", order)):
        try:
            charge(order)
        except urllib.error.HTTPError as error:
            if error.code != 402:
                raise
            status = "declined"
    sql("insert or replace into orders values (?, ?)", order, status)


def two_sellers(_, order):
    """Bug: the second transfer has a new key each time."""
    post("/v1/transfers", order + "a", order=order, destination="acct_a", amount=600, currency="usd")
    key = f"{order}-{time.time_ns() if BUG else 'b'}"
    post("/v1/transfers", key, order=order, destination="acct_b", amount=399, currency="usd")


def payout_on_a_timer(_, order):
    """Bug: the payout exists only in memory for $BUG seconds after the response."""
    def pay_out():
        post("/v1/payouts", "out" + order, order=order, amount=900)

    charge(order)
    if BUG:
        threading.Timer(float(BUG), pay_out).start()
    else:
        pay_out()


def pool_deadlock(_, order):
    """Bug: the handler takes a second connection while it holds the first."""
    with pool:
        time.sleep(0.03)
        with pool if BUG else contextlib.nullcontext():
            charge(order)


def wrong_amount(_, order):
    """Bug: using the coupon and storing the price are two transactions."""
    with contextlib.nullcontext(sql) if BUG else transaction() as run:
        is_unused = run("insert or ignore into used_coupons values (?) returning id", order)
        run("insert or ignore into prices values (?, ?)", order, 499 if is_unused else 999)
    charge(order, amount=sql("select amount from prices where id = ?", order)[0][0])


def bills_old_orders(event, order):
    """Bug: a customer's earlier orders are billed again, under a new key."""
    customer = event["data"]["object"]["customer"]
    sql("insert or ignore into orders values (?, ?)", order, customer)
    for (each,) in sql("select id from orders where customer = ?", customer):
        charge(each, each + order if BUG else each)


def receipt_then_credit(_, order):
    """Bug: the unique receipt commits before the credit, and a duplicate is an error."""
    with contextlib.nullcontext(sql) if BUG else transaction() as run:
        if run(f"insert {'' if BUG else 'or ignore'} into receipts values (?) returning id", order):
            run("insert into credits values (?)", order)


def expiry_extended_twice(_, order):
    """Bug: each delivery adds 30 days. The only change is a date."""
    with transaction() as run:
        if run("insert or ignore into subs values (?, '2027-01-01') returning id", order) or BUG:
            run("update subs set until = date(until, '+30 days') where id = ?", order)


def harmless_counter(_, order):
    """Each delivery is counted in the order's own row."""
    with transaction() as run:
        run("insert or ignore into orders values (?, 'new', 0)", order)
        run("update orders set status = 'paid', deliveries = deliveries + 1 where id = ?", order)


def lazy_setup(_, order):
    """Only the very first payment has a second commit, which creates a shared row."""
    if not sql("select 1 from settings"):
        sql("insert or ignore into settings values ('shop')")
    sql("insert or ignore into ledger values (?, 999)", order)


def ledger_named_events(event, order):
    """Bug: each delivery adds a row to a ledger whose name sounds like a log."""
    sql("insert into credit_events select ?1, ?2, 10"
        + ("" if BUG else " where not exists (select 1 from credit_events where payment = ?1)"), order, event["id"])


TABLES = {
    customer_lock: ["credits (id text primary key, amount int)"],
    declined_twice: ["orders (id text primary key, status text)"],
    key_by_tenant: ["paid (id text primary key)"],
    two_events_at_once: ["paid (id text primary key)"],
    wrong_amount: ["used_coupons (id text primary key)", "prices (id text primary key, amount int)"],
    bills_old_orders: ["orders (id text primary key, customer text)"],
    receipt_then_credit: ["receipts (id text primary key)", "credits (id text)"],
    expiry_extended_twice: ["subs (id text unique, until text)"],
    harmless_counter: ["orders (id text unique, status text, deliveries int)"],
    lazy_setup: ["settings (name text primary key)", "ledger (id text primary key, amount int)"],
    ledger_named_events: ["credit_events (payment text, event text, credits int)"],
}
HANDLER = globals()[sys.argv[1]]


def handle(event):
    if event["type"] == "payment_intent.succeeded":
        HANDLER(event, event["data"]["object"]["metadata"]["order_id"])


for table in TABLES.get(HANDLER, []):
    sql("create table if not exists " + table)
serve(handle)
