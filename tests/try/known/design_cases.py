"""Known consumers that only an exact comparison, or an exact model of a service, judges rightly."""
from known.cases import FAIL, NO_PASS, PASS, QUESTION, Case, temporary

REPEAT = ("--fault", "cut before the answer of job 1", "--watch", "0s")
INVOICES = "create table invoices (id serial, customer varchar(80), total int, is_loan bool default 0, billed_on date)"


def design(name, *options):
    return *options, "--jobs", "1", "--webhook", "/webhook", "--", "python3", "designs.py", name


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
    "correct_receipt_file": Case(design("correct_receipt_file", *REPEAT), PASS, never_says=("INCONCLUSIVE",),
                                 says=(r"files:receipts/\*.txt", "shop.log")),
    "broken_invoice_files": Case(design("broken_invoice_files", *REPEAT), NO_PASS, says=("files:invoices/",)),
    "broken_unseen_work": Case(design("broken_unseen_work", *REPEAT), QUESTION,
                               says=("look like bookkeeping", "to_ship.csv")),
    "correct_named_pipe": Case(design("correct_named_pipe", *REPEAT), PASS, never_says=("INCONCLUSIVE",)),
    "broken_flush_all": Case(design("broken_flush_all", "--smtp", "--fault", "race before the mail of job 1"), FAIL,
                             says=("duplicate mail",)),
    "refund_updated": Case(temporary("refunds.sql", "--webhook", "/", "--event", "refund.created",
                                     "--fault", "second event type after the answer of job 1",
                                     "--", "python3", "refunds.py", "refund.created", "refund.updated"), FAIL),
    "pings_loading_redis": Case(temporary("ping.sql", "--proxy", "redis=temporary",
                                          "--fault", "fail before the request of job 1",
                                          "--enqueue", "python3 ping_worker.py {id}",
                                          "--", "python3", "ping_worker.py"), PASS, never_says=("INCONCLUSIVE",)),
    "daily_fees": Case(("--jobs", "1", "--cron", "--database", "temporary:mysql", "--migrate", INVOICES, "--setup",
                        "insert into invoices values (default, '{id}', 4900, 1, curdate() - interval 2 day)",
                        "--fault", "kill after the commit of job 1", "--", "python3", "daily_fees.py"),
                       PASS, never_says=("INCONCLUSIVE",)),
}
