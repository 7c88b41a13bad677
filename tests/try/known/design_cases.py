"""Known consumers that only an exact comparison, or an exact model of a service, judges rightly."""
from known.cases import FAIL, NO_PASS, PASS, QUESTION, Case, temporary

REPEAT = ("--fault", "cut before the answer of job 1", "--watch", "0s")
EXPIRY, DAILY = ("--fault", "expired key after the answer of job 1"), ("--every", "1d")
MISSED = (*DAILY, "--fault", "missed run at the start of job 1")
OWN_EVENT = ("--payload", '{"id": "e{id}", "type": "payment_intent.succeeded", '
                          '"data": {"object": {"metadata": {"order_id": "{id}"}}}}')
INVOICES = "create table invoices (id serial, customer varchar(80), total int, is_loan bool default 0, billed_on date)"


def design(name, *options):
    return *options, "--jobs", "1", "--webhook", "/webhook", "--", "python3", "designs.py", name


def with_redis(name, *options):
    return design(name, "--proxy", "redis=temporary", *options)


def scheduled(name, *options):
    return (*options, "--jobs", "1", "--cron", "--setup", f"python3 schedules.py {name} {{id}}",
            "--", "python3", "schedules.py", name)


CASES = {
    **{name: Case(design(name), PASS) for name in ("correct_audit", "correct_inbox", "correct_attempts",
                                                   "correct_outbox", "correct_counter", "correct_failed_status")},
    **{name: Case(design(name), FAIL) for name in ("broken_day_pass", "broken_charge_account", "broken_status",
                                                   "broken_paid_first")},
    "broken_outbox_recipient": Case(design("broken_outbox_recipient"), QUESTION, says=("ship_to",)),
    "broken_print_runs": Case(design("broken_print_runs", *REPEAT), QUESTION, says=("print_runs",)),
    "broken_payout_queue": Case(design("broken_payout_queue", *REPEAT), QUESTION, says=("payout_queue",)),
    "broken_csv": Case(design("broken_csv", *REPEAT), FAIL, says=("lines:to_ship.csv twice",)),
    "broken_csv:old_contract": Case(design("broken_csv", "--contract", "{}", *REPEAT), QUESTION),
    "broken_csv:listed": Case(design("broken_csv", "--contract", '{"effects": {"lines:to_ship.csv": 1}}', *REPEAT),
                              FAIL),
    "broken_counter_file": Case(design("broken_counter_file", *REPEAT), QUESTION, says=("check files:total",)),
    "correct_receipt_file": Case(design("correct_receipt_file", *REPEAT), PASS,
                                 says=(r"files:receipts/\*.txt", r"bytes:receipts/\*.txt", "shop.log")),
    "broken_invoice_files": Case(design("broken_invoice_files", *REPEAT), NO_PASS, says=("files:invoices/",)),
    "broken_unseen_work": Case(design("broken_unseen_work", *REPEAT), QUESTION,
                               says=("look like bookkeeping", "to_ship.log")),
    "broken_spool": Case(design("broken_spool", *REPEAT), FAIL, says=("lines:/tmp/payouts.csv twice",)),
    "broken_spooled_files": Case(design("broken_spooled_files", *REPEAT), NO_PASS, says=("files:/tmp/",)),
    "correct_json_log": Case(design("correct_json_log", *REPEAT), PASS, says=("lines:app.jsonl",)),
    "correct_named_pipe": Case(design("correct_named_pipe", *REPEAT), PASS, never_says=("INCONCLUSIVE",)),
    "broken_flush_all": Case(design("broken_flush_all", "--smtp", "--fault", "race before the mail of job 1"), FAIL,
                             says=("duplicate mail", "another payment also sends this mail")),
    "broken_tutoring_sessions": Case(design("broken_tutoring_sessions", *REPEAT), NO_PASS, says=("tutoring_sessions",)),
    "broken_parking_hours": Case(design("broken_parking_hours", *REPEAT), FAIL, says=("access_until",)),
    "broken_unended_line": Case(design("broken_unended_line", *REPEAT), QUESTION, says=("no line breaks",)),
    "broken_lettered_files": Case(design("broken_lettered_files", *REPEAT), QUESTION, says=("files:labels/",)),
    "broken_timer": Case(design("broken_timer", "--fault", "kill after the answer of job 1"), FAIL,
                         says=("never written to orders",)),
    "correct_timer": Case(design("correct_timer", "--fault", "kill after the answer of job 1"), PASS,
                          says=("shipped",), never_says=("INCONCLUSIVE",)),
    "broken_short_key": Case(with_redis("broken_short_key"), FAIL, says=("expired key", "credited twice")),
    "broken_short_key:own_event": Case(with_redis("broken_short_key", *OWN_EVENT, *EXPIRY), FAIL),
    "broken_key_of_a_day": Case(with_redis("broken_key_of_a_day", *EXPIRY), FAIL,
                                says=("retries an event for 3 days",)),
    "broken_key_of_a_day:own_event": Case(with_redis("broken_key_of_a_day", *OWN_EVENT), QUESTION,
                                          says=(r"within 24 h, after which seen:\* has expired "
                                                r"\(payment 1 credited twice",)),
    "broken_short_key_beside_cache": Case(with_redis("broken_short_key_beside_cache", *OWN_EVENT, *EXPIRY), FAIL),
    "broken_expiring_total": Case(with_redis("broken_expiring_total", *EXPIRY), FAIL, says=("revenue",)),
    "correct_key_of_a_week": Case(with_redis("correct_key_of_a_week"), PASS, never_says=("INCONCLUSIVE",)),
    "correct_cached_order": Case(with_redis("correct_cached_order", *EXPIRY), PASS, never_says=("INCONCLUSIVE",)),
    "broken_lost_publish": Case(with_redis("broken_lost_publish", "--fault", "kill after the SQLite commit of job 1"),
                                QUESTION, says=("channel ship may be lost",)),
    "broken_flushed_redis": Case(with_redis("broken_flushed_redis", *REPEAT), NO_PASS,
                                 says=("erases the finished payments",)),
    "rent_of_one_day": Case(scheduled("rent_of_one_day", *MISSED), QUESTION, says=("300 instead of 400",)),
    "rent_of_each_day": Case(scheduled("rent_of_each_day", *MISSED), PASS, never_says=("INCONCLUSIVE",)),
    "rent_of_each_day:whole": Case(scheduled("rent_of_each_day", *DAILY), QUESTION,
                                   says=("more work in plans.balance within 3 days",),
                                   never_says=("missed run rightly", "adds up to"), is_quick=False),
    "renewal_from_today": Case(scheduled("renewal_from_today", *MISSED), QUESTION, says=("moves plans.due",)),
    **{name: Case(scheduled(name, *MISSED), PASS, never_says=("INCONCLUSIVE",))
       for name in ("renewal_from_due_date", "renewal_by_month")},
    "mail_for_each_day": Case(scheduled("mail_for_each_day", "--smtp", *MISSED), FAIL, says=("mailed twice",),
                              never_says=("wrong plans",)),
    "mail_for_today": Case(scheduled("mail_for_today", "--smtp", *MISSED), PASS, never_says=("INCONCLUSIVE",)),
    "reminder_on_both_sides": Case(scheduled("reminder_on_both_sides", "--smtp", *DAILY), FAIL,
                                   says=("more runs after the exit", "due again in a later period")),
    "second_fee": Case(scheduled("second_fee", *DAILY), FAIL, says=("more runs after the exit", "fees twice")),
    "unrecorded_reminder": Case(scheduled("unrecorded_reminder", "--smtp", *DAILY), FAIL, says=("second run",)),
    "key_with_date": Case(scheduled("key_with_date", "--fault", "kill after the charge of job 1"), QUESTION,
                          says=("date in its idempotency key",)),
    "refund_updated": Case(temporary("refunds.sql", "--webhook", "/", "--event", "refund.created",
                                     "--fault", "second event type after the answer of job 1",
                                     "--", "python3", "refunds.py", "refund.created", "refund.updated"), FAIL),
    "pings_loading_redis": Case(temporary("ping.sql", "--proxy", "redis=temporary",
                                          "--fault", "fail before the request of job 1",
                                          "--enqueue", "python3 ping_worker.py {id}",
                                          "--", "python3", "ping_worker.py"), PASS, never_says=("INCONCLUSIVE",)),
    "daily_fees": Case(("--jobs", "1", "--cron", "--database", "temporary:mysql", "--migrate", INVOICES, "--setup",
                        "insert into invoices values (default, '{id}', 4900, 1, curdate() - interval 2 day)",
                        "--contract", '{"accept": {"rerun at once": ["assumed"]}}',
                        "--fault", "kill after the commit of job 1", "--", "python3", "daily_fees.py"),
                       PASS, never_says=("INCONCLUSIVE",)),
}
