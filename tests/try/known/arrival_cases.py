"""Known consumers whose result depends on when work arrives: schedules, sequences and a customer's payments."""
from known.cases import FAIL, PASS, QUESTION, STRICT, Case, pair, temporary


def daily(habits, *options, seed=""):
    """`seed` selects the IDs and due dates of rows from before the trial."""
    seeded = f'psql -qf daily_billing.sql -c "insert into invoices (id, due) {seed}"'
    return temporary(seeded if seed else "daily_billing.sql", "--cron", *options,
                     "--setup", "insert into invoices (id) values ('{id}')",
                     "--", "python3", "daily_billing.py", *habits.split())


def old_rows(count, due="current_date"):
    return f"select 'old-' || g, {due} from generate_series(1, {count}) g"


def purchase(handler, *options):
    return temporary("purchases.sql", "--webhook", "/", *options, "--", "python3", "purchases.py", *handler.split())


def fault(name):
    return "--fault", name + " of job 1"


def account(name):
    return ("--setup", f"insert into accounts values ('{name}') on conflict do nothing;"
                       f"insert into purchases values ('{{id}}', '{name}')")


DAY, MONTH, MISSED = ("--every", "1d"), ("--every", "30d"), fault("missed run at the start")
RERUN = (*STRICT, *fault("second run after the exit"))
WEEKLY_CHARGE = daily("weekly charges", "--every", "7d", *fault("kill after the charge"))
PAID = ("--payload", '{"id": "{id}", "type": "paid"}',
        "--sequence", '[{"body": {"id": "{id}", "type": "created"}}, {}]')
TAB = ("--quick", "--payload", '{"id": "{id}", "from": "provider"}',
       "--sequence", '[{}, {"method": "GET", "path": "/browser/{id}", "optional": true}]')
UPDATED = (*STRICT, "--event", "customer.subscription.updated")
SAME_SECOND = fault("same second 1-2")
AT_ONCE = ("if a failed run is repeated at once",)

CASES = {
    "daily": Case(daily("sums", *STRICT, *DAY), PASS, never_says=AT_ONCE),
    "daily:today": Case(daily("", *DAY), FAIL, says=("due <= current_date",)),
    "daily:blanket": Case(daily(""), FAIL, says=("new work",)),
    "daily_no_period:today": Case(daily("", "--quick"), PASS, says=AT_ONCE),
    "daily_real_time:today": Case(daily("", *DAY, *RERUN, "--real-time"), ("inconclusive",), says=("--every",)),
    "daily_table_lock": Case(daily("locks_table sums", *STRICT, "--skip", "kill,cut,fail,twin,overlap"), PASS),
    "monthly": Case(daily("charges", *STRICT, *MONTH, "--quick"), PASS, never_says=AT_ONCE),
    "monthly:today": Case(daily("", *MONTH, *MISSED), FAIL, says=("90 days", "make up for a missed one")),
    "monthly:dated_key": Case(daily("charges", *MONTH, *fault("kill after the charge")), FAIL, says=("charged twice",)),
    "weekly": Case(daily("weekly sums", "--every", "7d", "--quick"), PASS, says=AT_ONCE),
    "weekly:today": Case(daily("weekly", "--every", "7d", *MISSED), FAIL),
    "weekly:from_today": Case(daily("", "--every", "7d", *MISSED), PASS, never_says=AT_ONCE),
    "weekly_missed": Case(daily("weekly", "--every", "7d", *MISSED), QUESTION, says=("2100 instead of 2800",)),
    "drift:from_today": Case(daily("", *DAY, *MISSED), QUESTION, says=("a missed run rightly moves",)),
    "weekly_charge": Case(WEEKLY_CHARGE, PASS),
    "weekly_charge:dated_key": Case(WEEKLY_CHARGE, FAIL, says=("charged twice",)),
    "old_rows": Case(daily("takes_two charges sums", *RERUN, seed=old_rows(7)), PASS),
    "old_rows:blanket": Case(daily("", "--quick", seed=old_rows(3)), FAIL, says=("new work",)),
    "old_rows_slow": Case(daily("slow", *RERUN, "--startup", "8s", seed=old_rows(50)), PASS),
    "old_rows_due_again": Case(daily("weekly takes_two charges sums", *STRICT, *DAY, "--quick",
                                     "--skip", "cut,fail,twin,overlap", seed=old_rows(9, "current_date + g / 3")),
                               PASS, never_says=AT_ONCE),
    **pair("paid_after_created", purchase("paid_after_created", *STRICT, *PAID),
           says=("sequence (kill|cut|fail) 1-2",)),
    **pair("paid_rejected_early", purchase("paid_after_created rejects_early mails", *PAID, "--smtp", "--quick",
                                           "--contract", '{"effects": {"mail": 0}}')),
    **pair("early_discount", purchase("early_discount", *PAID, "--horizon", "1min",
                                      *fault("sequence fail 1-2 at the connection")),
           says=(r"Not done at purchases.py:\d+.{0,80}\(\?, -\?\)",)),
    **pair("closed_tab", purchase("closed_tab", *STRICT, *TAB), says=("sequence only 1 ", "may never come")),
    "closed_tab:early_commit": Case(purchase("closed_tab", *TAB, *fault("sequence kill 1 after the commit")), FAIL),
    "closed_tab:browser_claims": Case(purchase("closed_tab", *TAB, *fault("sequence kill 2-1 after the commit")), FAIL),
    **pair("one_second", purchase("subscription", *UPDATED, "--quick"), says=("same second early", "whole seconds")),
    **pair("one_second_listed", purchase("subscription", *UPDATED, *SAME_SECOND, "--sequence",
                                         '[{"event": "customer.subscription.created"}, {}]'), says=("incomplete",)),
    **pair("one_second_usual_first", purchase("subscription", *UPDATED, *SAME_SECOND, "--sequence",
                                              '[{}, {"event": "customer.subscription.deleted"}]'),
           says=('"active" instead of "canceled"',)),
    **pair("one_second_shopify", purchase("shopify", *STRICT, *SAME_SECOND, "--shopify", "orders/paid",
                                          "--sequence", "shopify-order")),
    **pair("refund_types", purchase("refund", "--quick", "--event", "charge.refunded"), says=("second event type",)),
    **pair("refund_created", purchase("refund", "--event", "refund.created",
                                      *fault("second event type after the answer"))),
    **pair("seeded_account", purchase("extension", *STRICT, "--quick", "--payload", '{"id": "{id}"}',
                                      *account("{customer_id}")), says=("related race",)),
}
