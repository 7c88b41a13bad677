"""Consumers with one known bug each. Their recordings test the causes, by the table in recordings/bugs.json."""
import json

from known.arrival_cases import daily
from known.cases import FAIL, OWN_REDIS, POOL, STRICT, Case, billing, temporary
from known.design_cases import MISSED, scheduled

ORDER = ("--setup", "insert into orders values ('{id}')")
ADD_ORDER = ("--enqueue", """psql -qc "insert into orders values ('{id}') on conflict do nothing" """)
ACTIONS = ("kill", "cut", "fail", "twin", "replica", "race", "related", "second", "late", "early", "republish", "batch")
NOTIFY = ("--enqueue", """psql -qc "insert into orders values ('{id}') on conflict do nothing; notify orders" """)
PUSH = (*OWN_REDIS, "--enqueue", "redis-cli -p $REDIS lpush jobs {id}")
CHAT = ("--mock", "chat.test")
POPPER = (*OWN_REDIS, "--worker", "python3 bugs.py popper", "--skip", "pop")
LETTERS = (*OWN_REDIS, "--smtp",
           "--worker", "python3 -m celery -A row_numbers worker -c 1 --without-mingle --without-gossip")
TABLES = "create table ledger (id text, amount int); create table credits (id text, amount int)"
VERSIONS = json.dumps([{"path": "/orders", "headers": {"X-State": state}, "body": {"order": "{id}", "version": number}}
                       for number, state in enumerate(("new", "paid"), 1)])
LOCKS = "create table loans (id text, is_charged boolean default false); create table fees (loan text, cents int);" \
        "create table locks (name text primary key, until float)"


def fails(fault, *words):
    return Case(("--fault", fault + " of job 1", "--horizon", "1min", *words), FAIL)


def own(name, fault, *options):
    return fails(fault, *temporary("causes.sql", *options, "--", "python3", "bugs.py", *name.split()))


def only(actions, name, *options):
    """For a cause that rests on several runs."""
    skipped = [each for each in ACTIONS if each not in actions.split()]
    return Case(temporary("causes.sql", "--quick", "--horizon", "1min", "--skip", ",".join(skipped), *options,
                          "--", "python3", "bugs.py", *name.split()), FAIL, fails_fast=False)


def endpoint(name, fault, *options):
    return {name: own(name, fault, "--webhook", "/", *options)}


def without_database(name, fault, *options):
    return {name: fails(fault, "--jobs", "1", "--webhook", "/", *options, "--", "python3", "bugs.py", name)}


def celery(module, fault, *options):
    return fails(fault, *temporary("causes.sql", *OWN_REDIS, "--smtp", "--env", "BUG=", *options,
                                   "--enqueue", f"python3 {module}.py {{id}}", "--", "python3", "-m", "celery",
                                   "-A", module, "worker", "-c", "1", "--without-mingle", "--without-gossip"))


def kafka(fault, *words):
    return fails(fault, *temporary("guests/outages/schema.sql", "--kafka", "payments", "--", "python3", *words))


def node(design, fault, *options):
    return fails(fault, "--jobs", "1", *options, "--webhook", "/", "--", "node", "guests/endpoint.js", design)


def rabbitmq(design, fault):
    return fails(fault, "--jobs", "1", "--queue", "payments", "--", "python3", "guests/worker.py", design)


def real_bug(design, fault, *options):
    return fails(fault, *temporary("real_bugs.sql", *options, "--", "python3", "guests/real_bugs.py", design, "broken"))


def real_bug_without_database(design, fault):
    return fails(fault, "--jobs", "1", *HOOK, "--", "python3", "guests/real_bugs.py", design, "broken")


def cause(design, fault):
    return fails(fault, "--jobs", "1", "--database", "temporary", "--webhook", "/", "--payload", "{id}",
                 "--", "python3", "guests/causes.py", design)


def events(handler, *options):
    return Case(("--quick", "--jobs", "1", "--skip", "kill,cut,fail,twin,race,related,sequence kill,sequence fail",
                 "--webhook", "/", *options, "--", "python3", "guests/order_events.py", *handler.split()), FAIL)


def loans(fault, *habits):
    return fails(fault, *(LOCKS if word == "loans.sql" else word for word in billing(*habits)))


HOOK = ("--webhook", "/")
TWIN_THEN_ERROR = "twin before the charge of job 1, then fail before the charge"
CASES = {"bug:" + name: case for name, case in {
    **endpoint("credit_then_record", "kill after the commit"),
    **endpoint("voucher_then_record", "kill after the commit"),
    **endpoint("record_unread", "cut before the answer"),
    **endpoint("intent_only", "kill before the answer"),
    **endpoint("bonus_outside", "kill after the commit"),
    **endpoint("update_unread", "twin at the 2nd query", *ORDER),
    "mutex": only("twin replica", "mutex", *HOOK),
    **endpoint("recorded_in_finally", "fail at the 2nd query"),
    **endpoint("strict_record", "kill after the commit"),
    **endpoint("strict_record_then_charge", "kill after the commit"),
    **endpoint("credit_then_charge", "decline before the charge", *STRICT),
    **endpoint("bonus_then_charge", "decline before the charge", *STRICT),
    **endpoint("charge_unread", "decline before the charge"),
    **endpoint("default_price", "fail at the query", *ORDER),
    **endpoint("record_then_mail", "kill after the commit", "--smtp"),
    **endpoint("mail_then_record", "twin before the mail", "--smtp"),
    **without_database("mail_always", "cut before the answer", "--smtp"),
    **endpoint("mail_after_credit", "cut before the answer", "--smtp"),
    **endpoint("mail_then_charge", "fail before the charge", "--smtp"),
    **without_database("notify_always", "cut before the answer", *CHAT),
    **endpoint("notify_after_credit", "cut before the answer", *CHAT),
    **endpoint("key_of_a_minute", "expired key after the answer", *OWN_REDIS),
    **endpoint("global_order", "race before the charge"),
    **endpoint("refund_on_error", "fail at the query"),
    **endpoint("job_after_commit", "kill after the commit", *POPPER),
    **endpoint("job_in_transaction", "race before the commit", *POPPER),
    **endpoint("letter_after_commit", "kill after the commit", *LETTERS, "--env", "BUG="),
    **endpoint("letter_in_transaction", "race before the commit", *LETTERS, "--env", "BUG="),
    **endpoint("cancel_on_error", "fail at the query"),
    **endpoint("begin_on_pool", "kill after the commit"),
    **without_database("running_is_done", TWIN_THEN_ERROR),
    "running_is_done_in_node": node("running_is_done", TWIN_THEN_ERROR),
    "celery_pop_of_payment": fails("cut after the request", *temporary("members.sql", *OWN_REDIS, "--enqueue",
                                                                       "python3 tasks.py pay {id}", "--", *POOL)),
    "flush_after_mail": celery("flushes", "kill after the mail"),
    "flush_after_error": celery("flushes", "fail before the mail"),
    "unconfirmed": fails("cut at the publish", *temporary("members.sql", "--queue", "celery", "--task", "ship",
                                                          "--payload", '["{id}"]', "--", *POOL)),
    "listener": own("listener", "kill before the commit", *NOTIFY),
    "stopped_loop": kafka("cut after the commit", "guests/outages/consumer.py", "kafka", "1", "0", "stop"),
    "stops_at_duplicate": fails("batch after the acknowledgment",
                                *temporary("causes.sql", "--lambda", "bugs.stops_at_duplicate")),
    "worker_batch": real_bug("worker_batch", "batch after the acknowledgment", "--queue", "payments"),
    "new_key_in_node": node("new_key_after_error", "fail after the charge"),
    "fee_mail_for_each_day": Case(scheduled("fee_mail_for_each_day", "--smtp", *MISSED), FAIL),
    "claimer": own("claimer", "kill after the commit", *ADD_ORDER),
    "claimer_after_error": own("claimer", "fail at the query", *ADD_ORDER),
    "claimer_at_start": own("claimer at_start", "fail at the query", *ADD_ORDER),
    "loop_in_thread": own("loop_in_thread", "fail at the query", "--queue", "tickets"),
    "exclusive_queue": own("exclusive_queue", "kill before the commit", "--queue", "tickets"),
    "auto_ack": own("auto_ack", "kill before the commit", "--queue", "tickets"),
    "auto_ack_of_charge": rabbitmq("auto_ack", "kill before the charge"),
    "delivery_key": rabbitmq("delivery_key", "kill after the acknowledgment"),
    "skip_redelivered": rabbitmq("skip_redelivered", "kill before the charge"),
    "child_is_written_off": rabbitmq("child_is_written_off", "kill the child before the charge"),
    "other_body": node("other_body", "kill after the charge"),
    "fresh_key": node("fresh_key", "kill after the charge"),
    "no_key": node("naive", "kill after the charge"),
    "other_header": node("keyed", "kill after the charge", "--provider", "paypal"),
    "answer_first": node("answer_late", "kill after the answer"),
    "swallow": node("swallow", "fail before the charge"),
    "draining": real_bug_without_database("draining", "sigterm before the charge"),
    "customer_lock": real_bug_without_database("customer_lock", "related race before the charge"),
    "worker_shutdown": real_bug("worker_shutdown", "sigterm at the query", "--queue", "payments"),
    "pooled_begin": real_bug("pooled_begin", "kill after the commit", *HOOK),
    "expiring": real_bug("expiring", "next day before the answer", *HOOK),
    "balance": real_bug("balance", "race before the commit", *HOOK),
    "marks_in_finally": cause("marks_in_finally", "fail before the charge"),
    "credits_outside": cause("credits_outside", "kill after the commit"),
    "credits_after_intent": cause("credits_after_intent", "kill before the answer"),
    "parent_then_child": cause("parent_then_child", "kill after the commit"),
    "abandons_row": cause("abandons_row", "kill before the charge"),
    "deadlock": fails("deadlock at the 2nd query", *temporary(TABLES, *HOOK), "--", "python3", "guests/known_apis.py",
                      "transaction", "commits"),
    "deadlock_in_mysql": fails("deadlock at the 2nd query", "--jobs", "1", "--database", "temporary:mysql",
                               "--migrate", TABLES, *HOOK, "--", "python3", "guests/known_apis.py",
                               "transaction", "repeats"),
    "refund_once": events("refunds books_once", "--sequence", "stripe-refunds"),
    "refund_total": events("refunds fetches books_total", "--sequence", "stripe-refunds", "--contract", "{}"),
    "order_overwritten": events("shopify overwrites", "--shopify", "orders/cancelled", "--sequence", "shopify-order"),
    "order_dropped": events("versions drops_early", "--sequence", VERSIONS, *STRICT),
    "lock_row": loans("kill after the commit", "lock_row"),
    "lock_file": loans("kill after the commit", "lock_file"),
    "marks_last": loans("kill after the commit", "advisory", "marks_last"),
    "marks_first": loans("kill after the commit", "advisory", "marks_first"),
    "unlocked_run": loans("twin at the 2nd query"),
    "marks_all": Case(("--quick", "--skip", "kill,cut,fail,twin,overlap", *billing("advisory", "marks_all")), FAIL),
    "unclean_shutdown": own("dirty_flag", "kill before the commit", *HOOK),
    "unclean_after_error": own("dirty_flag", "fail at the query of job 1, then kill before the commit", *HOOK),
    "popper": own("popper all", "kill before the commit", *PUSH),
    "celery_pop": fails("kill after the request", *temporary("members.sql", *OWN_REDIS, "--enqueue",
                                                             "python3 tasks.py ship {id}", "--", *POOL)),
    "gives_up": own("gives_up failed", "fail at the query", *ADD_ORDER),
    "gives_up_as_dead": own("gives_up dead", "fail at the 2nd query", *ADD_ORDER),
    "from_now": own("from_now", "kill before the commit", *ADD_ORDER),
    "listener_after_error": only("fail", "listener at_start", *NOTIFY),
    "by_event": only("cut second", "by_event", *HOOK),
    "any_type": own("by_event any_type", "late event after the answer", *HOOK),
    "skips_redelivery": own("distrusts_redelivery", "kill before the commit", "--queue", "tickets"),
    "first_receipt_only": fails("kill before the commit",
                                *temporary("causes.sql", "--lambda", "bugs.first_receipt_only")),
    **without_database("new_key_after_error", "fail after the charge"),
    **without_database("time_in_request", "cut after the charge"),
    **endpoint("credit_then_mail", "kill before the mail", "--smtp"),
    **endpoint("bonus_in_autocommit", "kill after the commit"),
    **endpoint("notify_then_record", "twin before the API call", "--mock",
               'chat.test={"effect": "once unless interrupted"}'),
    "letter_after_reset": own("letter_after_commit", "cut after the commit", *HOOK, *LETTERS, "--env", "BUG="),
    "date_key": real_bug_without_database("date_key", "next day after the charge"),
    "wallet_key": real_bug_without_database("wallet_key", "related after the answer"),
    "books_on_return": fails("sequence only 1", "--jobs", "1", *HOOK, "--payload", '{"order": "{id}"}', "--sequence",
                             '[{}, {"method": "GET", "path": "/return?order={id}", "optional": true}]',
                             "--", "python3", "guests/order_events.py", "checkout", "books_on_return"),
    **{name: fails("rebalance timeout before the charge", "--jobs", "2", "--kafka", "payments", "--", "python3",
                   "guests/kafka_groups.py", "remembers-position", "partition.assignment.strategy=" + strategy)
       for name, strategy in (("rebalance_timeout", "range"), ("rebalance_cooperative", "cooperative-sticky"))},
    "last_of_customer": fails("related batch at the delivery", *temporary(
        "causes.sql", "--lambda", "bugs.last_of_customer", "--payload", '{"id": "{id}", "customer_id": "cus_{id}"}')),
    "row_by_row": own("row_by_row", "republish after the acknowledgment",
                      "--enqueue", """psql -qc "insert into letters (address) values ('{id}')" """),
    "only_today": Case(daily("", "--every", "1d", "--env", "BUG=today", "--fault", "kill before the commit of job 1"),
                       FAIL),
    "popper_after_reset": own("popper all", "cut after the request", *PUSH),
    "tag_key": own("tag_key", "kill after the acknowledgment", "--queue", "tickets"),
    "listener_after_reset": only("cut", "listener at_start separate", *NOTIFY),
    "deadlock_then_credit": own("credit_after_deadlock", "deadlock at the 2nd query", *HOOK),
    "marks_first_then_reset": loans("cut after the commit", "flock", "marks_first"),
    "marks_last_then_reset": loans("cut after the commit", "flock", "marks_last"),
}.items()}
