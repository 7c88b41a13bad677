"""Short handlers for the schema of shop.py: small.py HANDLER"""
import os
import sys
import threading
import time
from contextlib import closing, suppress

import psycopg2

import shop

plans = []
current = {}


def credit(purchase):
    with purchase.atomic():
        if purchase.status(locks=True) == "new":
            purchase.add("ledger", 999)
            purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)


def loop(purchase):
    """Looks up one answer for each of $N items."""
    with purchase.atomic():
        for item in range(int(os.environ["N"])):
            purchase.answers(item)
        purchase.sql("insert into provider_refs values (%s) on conflict do nothing", purchase.order)


def first_payment(purchase):
    """The trial's first payment creates a shared row, and each process loads and records its plans once.

    With $BUG, a failed load counts as no plans.
    """
    if not purchase.sql("select 1 from settings where name = 'account'"):
        purchase.sql("insert into settings values ('account', 'on') on conflict do nothing")
    if not plans:
        with shop.careless("swallowed_load"):
            plans.extend(purchase.sql("select id from items where %s <> ''", purchase.order))
        if not plans:
            return
        purchase.sql("update settings set value = 'on' where name = 'account'")
    purchase.cart()
    credit(purchase)


def released_lock(purchase):
    """With $BUG, the transaction of the check ends before that of the credit begins."""
    if not os.environ.get("BUG"):
        return credit(purchase)
    with purchase.atomic():
        is_new = purchase.status(locks=True) == "new"
    if is_new:
        with purchase.atomic():
            purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)
            purchase.add("ledger", 999)


def shared_memory(purchase):
    """With $BUG, the order passes through a variable of the module, between two reads of constant tables."""
    context = current if os.environ.get("BUG") else {}
    with purchase.atomic():
        if purchase.status(locks=True) != "new":
            return
        purchase.settings("currency")
        context["order"] = purchase.order
        purchase.answers(1)
        order = context["order"]
        purchase.sql("insert into ledger (order_id, amount) values (%s, 999)", order)
        purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)


def after_lock(purchase):
    """Like shared_memory, right after the commit for which the other payment has waited."""
    context = current if os.environ.get("BUG") else {}
    with purchase.atomic():
        purchase.sql("select units from stock where item = 1 for update")
        purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)
    context["order"] = purchase.order
    purchase.settings("currency")
    purchase.sql("insert into provider_refs values (%s) on conflict do nothing", context["order"])


def under_lock(purchase):
    """With $BUG, the start of each payment clears a variable that the holder of a shared lock needs."""
    context = current if os.environ.get("BUG") else {}
    context.clear()
    with purchase.atomic():
        purchase.sql("select units from stock where item = 1 for update")
        if purchase.status(locks=True) != "new":
            return
        context["amount"] = 999
        purchase.answers(1)
        purchase.add("ledger", context.get("amount", 0))
        purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)


def reused_variable(purchase):
    """With $BUG, a variable of the module holds the amount and then the fee. Each payment has the same ones."""
    context = current if os.environ.get("BUG") else {}
    with purchase.atomic():
        if purchase.status(locks=True) != "new":
            return
        context["value"] = 999
        purchase.answers(1)
        purchase.add("ledger", context["value"])
        context["value"] = 30
        purchase.sql("update orders set status = 'paid' where id = %s", purchase.order)


def outbox(purchase):
    """Leaves the work to relay()."""
    purchase.sql("insert into outbox values (%s) on conflict do nothing", purchase.order)


def relay():
    """Adds each payment to a total, whose row the first one creates. After an error it pauses for 6 s."""
    while True:
        with suppress(psycopg2.Error), closing(psycopg2.connect(os.environ["DATABASE_URL"])) as db:
            while True:
                time.sleep(0.3)
                with db, db.cursor() as sql:
                    sql.execute("select order_id from outbox where not is_sent")
                    for row in sql.fetchall():
                        sql.execute("update outbox set is_sent = true where order_id = %s", row)
                        sql.execute("insert into revenue values ('shop', 999) "
                                    "on conflict (name) do update set total = revenue.total + 999")
        time.sleep(6)


def process(order, customer, _intent):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"])) as connection:
        connection.autocommit = True
        globals()[sys.argv[1]](shop.Purchase(connection, order, customer))


if sys.argv[1] == "outbox":
    threading.Thread(target=relay, daemon=True).start()
shop.process = process
shop.serve()
