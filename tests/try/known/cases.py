"""Consumers that `ackboard try` once misjudged, and their corrected forms."""
import json
from typing import NamedTuple

PASS, FAIL, NO_FAILURE, NO_PASS = ("pass",), ("fail",), ("pass", "inconclusive"), ("fail", "inconclusive")
QUESTION = ("inconclusive",)
REDIS = "redis=127.0.0.1:$REDIS"


class Case(NamedTuple):
    """The part of a name after a colon becomes $BUG.

    In `words`, $REDIS is a port, and FILE.sql or FILE.mysql after --database is a new database.
    A file in guests/ is copied from there.
    """
    words: tuple
    verdicts: tuple
    says: tuple = ()  # regular expressions that the output must match
    never_says: tuple = ()
    leaves_out: tuple = ()  # words that must stand under "Not tested"
    trials: int = 1  # how often the trial runs on the same stores
    is_quick: bool = True  # whether --quick runs the fault that decides the case
    fails_fast: bool = True  # whether the first failure is enough


def endpoint(handler, *options):
    return *options, "--webhook", "/webhook", "--", "python3", "endpoints.py", handler


def kafka(handler, *options):
    return *options, "--kafka", "payments", "--", "python3", "kafka_workers.py", handler


def function(handler, *options):
    return *options, "--lambda", "functions." + handler


def mailer(handler, *options):
    return *options, "--jobs", "1", "--smtp", "--trigger", "sns", "--lambda", "mailers." + handler


def inbox(status, *options):
    return (*options, "--webhook", "/webhook", "--database", "inbox.sql",
            "--setup", f"insert into orders values ('{{id}}', '{status}')",
            "--effect", "ledger=select order_id, count(*) from ledger group by 1",
            "--state", "status=select id, status from orders", "--", "python3", "inbox.py")


def credit(statement, schema="credits.sql"):
    return *REDELIVERY, "--database", schema, "--", "python3", "credits.py", statement


def claim(worker, skip):
    return ("--jobs", "1", "--database", "jobs.sql", "--skip", skip,
            "--enqueue", """psql $DATABASE_URL -c "insert into jobs (payment) values ('{id}')" """,
            "--unfinished", """psql $DATABASE_URL -Atc "select payment from jobs where status <> 'done'" """,
            "--", "python3", "pollers.py", worker)


def beside_endpoint(worker, fault, *options):
    return (*options, "--jobs", "1", "--fault", fault, "--webhook", "/webhook", "--env", "DELAY=0.1",
            "--worker", "python3 pollers.py " + worker, "--", "python3", "pollers.py", "endpoint", worker)


def temporary(schema, *options):
    """For a case that needs skipped time."""
    return "--jobs", "1", "--database", "temporary", "--migrate", schema, *options


def own_retry(form, *options):
    return temporary("own_retries.sql", *options, "--webhook", "/webhook", "--", "python3", "own_retries.py", form)


def last_attempt(*options):
    return temporary("last_attempt.sql", *options, "--proxy", "redis=temporary",
                     "--enqueue", "node last_attempt.cjs {id}", "--", "node", "last_attempt.cjs")


def billing(*habits):
    return temporary("loans.sql", "--cron", "--setup", "insert into loans (id) values ('{id}')",
                     "--", "python3", "guests/billing_run.py", "postgres", *habits)


def checkout(*habits):
    return ("--webhook", "/hook", "--jobs", "1", "--watch", "0s", "--payload", '{"order": "{id}"}',
            "--sequence", '[{}, {"method": "GET", "path": "/return?order={id}"}]',
            "--skip", "kill,cut,fail,second,late,replay,rel,early,many",
            "--", "python3", "guests/order_events.py", "checkout", *habits)


def retries(attempts, pause):
    return temporary("guests/outages/schema.sql", *OUTAGE, "--horizon", "3min", "--kafka", "payments",
                     "--", "python3", "guests/outages/consumer.py", "kafka", attempts, pause, "drop")


def republisher(*words):
    return temporary("guests/outages/schema.sql", *OUTAGE, "--horizon", "3min", "--kafka", "payments",
                     "--", "python3", "republishers.py", *words)


def member(handler, *options):
    return temporary("members.sql", *options, "--horizon", "3min", "--webhook", "/hook",
                     "--", "python3", "members.py", handler)


def announcer(broker, option):
    return temporary("members.sql", "--horizon", "1min", option, "payments", "--", "python3", "announcer.py", broker)


def celery_task(arguments, *options):
    # Debian's kombu 5.2 leaves its BRPOP unread after SIGTERM, and so loses a job that arrives within a second.
    return temporary("members.sql", *options, *OWN_REDIS, "--horizon", "5min", "--skip", "pop,sigterm",
                     "--enqueue", "python3 tasks.py " + arguments, "--", *POOL)


def celery_worker(*options):
    return member("defer", *options, *OWN_REDIS, "--worker", " ".join(POOL))


def variants(name, words, bugs, **output):
    return {name: Case(words, PASS), **{f"{name}:{bug}": Case(words, FAIL, **output) for bug in bugs}}


def pair(name, words, is_quick=True, **output):
    return {name: Case(words, PASS, is_quick=is_quick), name + ":bug": Case(words, FAIL, is_quick=is_quick, **output)}


REDELIVERY = ("--webhook", "/webhook", "--fault", "cut before the answer of job 1", "--watch", "0s")
PROVIDER_ERROR = ("--fault", "fail before the charge of job 1")
LISTENERS = (*REDELIVERY, "--smtp", "--", "python3", "bookings.py", "two_listeners")
WALLET = (*REDELIVERY, "--proxy", REDIS, "--", "python3", "wallets.py")
INBOX, REFUND = inbox("new"), inbox("paid", "--event", "charge.refunded")
LOCK = ("--webhook", "/webhook", "--provider", "stripe", "--proxy", REDIS,
        "--effect", "credit=redis-cli -p $REDIS hgetall credits | paste - -", "--", "python3", "lock.py")
BATCH = ("--kafka", "payments", "--database", "kafka_batch.sql",
         "--payload", json.dumps({"payment_id": "{id}", "customer_id": "cus_{id}", "amount": 999}),
         "--effect", "ledger=select payment_id, count(*) from ledger group by 1",
         "--state", "balance=select coalesce(sum(balance), 0) from wallets", "--", "python3", "kafka_batch.py")
LEDGER = ("--database", "inbox.sql", "--effect", "ledger=select order_id, count(*) from ledger group by 1",
          "--", "python3", "ledger.py")
OUTBOX = ("--webhook", "/webhook", "--database", "outbox.sql", "--", "python3", "outbox.py")
CELERY = ("--queue", "celery", "--task", "charge", "--", "python3", "celery_ids.py")
STREAM = ("--jobs", "1", "--proxy", REDIS, "--enqueue", "redis-cli -p $REDIS xadd tasks '*' id {id}",
          "--unfinished", "redis-cli -p $REDIS xrange tasks - +", "--", "python3", "pollers.py", "stream")
UNAWAITED = ("--lambda", "unawaited.handler")
TENANT_EVENT = json.dumps({"id": "evt_{id}", "type": "payment_intent.succeeded",
                           "data": {"object": {"tenant_id": "t{number}", "metadata": {"order_id": "{id}"}}}})
LONG_LEASE = function("lease_of_timeout", "--function", "Timeout=60", "--fault", "kill before the charge of job 1")
OUTAGE, STRICT = ("--fault", "long outage at the query of job 1"), ("--contract", "{}")
LOCAL_TIMES = temporary("local_times.sql", "--env", "TZ=JST-9", "--fault", "kill before the commit of job 1",
                        "--enqueue", """psql -qc "insert into jobs (payment) values ('{id}')" """,
                        "--horizon", "15min", "--", "python3", "local_times.py")
POOL = tuple("python3 -m celery -A tasks worker -c 1 --without-mingle --without-gossip".split())
OWN_REDIS = ("--proxy", "redis=temporary")
REFUSED_JOB = ("--fault", "fail before the 7th request of job 1")  # the LPUSH of the next task
REFUSED_READ = ("--fault", "fail before the 4th request of job 1")  # the GET of the bonus

CASES = {
    "counted": Case(("--webhook", "/w", "--jobs", "1", "--", "python3", "counted.py"), PASS,
                    says=("- orders.deliveries: ",)),
    # The end state.
    **pair("wrong_amount", endpoint("wrong_amount"), says=("499", "999")),
    **pair("two_sellers", endpoint("two_sellers")),
    **pair("bills_old_orders", endpoint("bills_old_orders"), never_says=("taken for a duplicate",)),
    **pair("expiry_extended_twice", endpoint("expiry_extended_twice"), says=("until",)),
    **pair("ledger_named_events", endpoint("ledger_named_events"), says=("credit_events",)),
    "harmless_counter": Case(endpoint("harmless_counter"), NO_FAILURE, says=("deliveries",)),
    **pair("receipt_then_credit", endpoint("receipt_then_credit"), says=("transaction",), never_says=("lease",)),
    **pair("publish_only", kafka("publish_only")),
    **pair("offset_as_key", kafka("offset_as_key")),
    "offsets_of_two_trials:bug": Case(kafka("offset_as_key", "--fault", "kill after the SQLite commit of job 1"),
                                      PASS, trials=2),
    "lazy_setup": Case(endpoint("lazy_setup"), PASS),
    # Progress and late work.
    "pool_deadlock": Case(endpoint("pool_deadlock"), PASS),
    "pool_deadlock:bug": Case(endpoint("pool_deadlock"), NO_PASS),
    "payout_on_a_timer": Case(endpoint("payout_on_a_timer"), PASS),
    **{f"payout_on_a_timer:{seconds}": Case(endpoint("payout_on_a_timer"), FAIL) for seconds in (0.1, 0.5, 2)},
    **pair("short_lease", function("lease_of_timeout", "--function", "Timeout=3")),
    "long_lease": Case(LONG_LEASE, NO_FAILURE),
    "long_lease_with_wait": Case((*LONG_LEASE, "--wait", "70s"), PASS),
    # Workloads and errors.
    **pair("two_events_at_once", endpoint("two_events_at_once"), says=("evt_",)),
    **pair("key_by_tenant", endpoint("key_by_tenant", "--payload", TENANT_EVENT, "--account", "tenant_id")),
    **pair("customer_lock", endpoint("customer_lock", "--fault", "related duplicate after the answer of job 1")),
    **pair("declined_twice", endpoint("declined_twice", "--fault", "decline before the charge of job 1")),
    **pair("poison", function("poison", "--provider", "stripe"), says=("unreadable",)),
    **pair("retried_batch", function("retried_batch", "--jobs", "1"),
           says=("outage in a batch", "acknowledged with the rest of its batch")),
    **pair("rate_limit", function("rate_limit", "--provider", "stripe"), says=("429",)),
    # The behavior of other systems.
    "gives_up": Case(kafka("gives_up"), PASS),
    **{"gives_up:" + way: Case(kafka("gives_up"), FAIL, says=("outage before",)) for way in ("seek", "loop")},
    **pair("dated_key", kafka("dated_key"), is_quick=False, says=("next day after the charge",)),
    **pair("celery_ids", CELERY, says=("charged twice",)),
    "celery_ids:unconfirmed": Case(
        ("--fault", "fail before the charge of job 1, then cut at the publish of job 1", *CELERY), FAIL,
        says=("confirm_publish",), never_says=("autoretry_for",)),
    "unawaited": Case(UNAWAITED, PASS, says=("only up to nodejs22.x",)),
    "unawaited_on_22": Case((*UNAWAITED, "--function", "Runtime=nodejs22.x"), PASS, never_says=("only up to",)),
    "unawaited_on_24": Case((*UNAWAITED, "--function", "Runtime=nodejs24.x"), FAIL),
    # Shortcuts that save time.
    **pair("ledger_endpoint", ("--webhook", "/webhook", *LEDGER), says=("Found: cut before the answer",)),
    **pair("ledger_worker", ("--queue", "payments", "--env", "QUEUE=payments", *LEDGER), says=("Found: republish",)),
    **pair("leased_outbox", OUTBOX, says=("charged twice",)),
    # What a snapshot reads.
    **pair("stored_in_extension", credit("insert into credits values (999)"), says=("credits changed too much",)),
    **pair("stored_invisibly", credit("update accounts set credits = credits + 999", "credits.mysql"),
           says=("accounts.credits credited 4 times for 3 payments",)),
    **pair("stored_in_array", credit("update accounts set vouchers = vouchers || 'gift'::text"),
           says=("accounts.vouchers changed too much",)),
    **pair("stored_in_interval", credit("update accounts set credit = credit + '1 month 10 hours'"),
           says=("accounts.credit credited 4 times for 3 payments",)),
    **pair("stored_in_hstore",
           credit("update accounts set extras = hstore('credits', ((extras -> 'credits')::int + 5)::text)"),
           says=("accounts.extras.credits credited 4 times for 3 payments",)),
    **pair("stored_in_composite", credit('update accounts set "Plan".credits = ("Plan").credits + 5'),
           says=("accounts.Plan.credits credited 4 times for 3 payments",)),
    **pair("stored_in_pickle", (*WALLET, "pickled"), says=("wallet.value.balance credited 4 times for 3 payments",)),
    # The steps of a queue worker that name no payment.
    **pair("polled_stream", STREAM, says=("kill after the 2nd request of job 1", "never written to orders")),
    **pair("polled_stream_sqlite", ("--fault", "kill before the SQLite write of job 1", *STREAM)),
    **pair("polled_claim", claim("claim", "republish, batch"),
           says=("twin at the query of job 1", "written to ledger twice")),
    **pair("polled_without_lease", claim("lasting_claim", "kill, cut, fail, republish, batch"),
           says=("twin at the query of job 1", "written to ledger twice")),
    **pair("worker_stream", beside_endpoint("stream", "kill after the 3rd request of job 1",
                                            "--proxy", REDIS)),
    **pair("worker_claim", beside_endpoint("lasting_claim", "replica at the 2nd query of job 1",
                                           "--database", "jobs.sql"), says=("written to ledger twice",)),
    # Retries that come long after the redelivery.
    **pair("own_retry", own_retry("due"), says=("charged twice",)),
    **{name: case for form in ("aged", "swept", "swept_rarely", "timer") for name, case in pair(
        "own_retry_" + form, own_retry(form, *PROVIDER_ERROR), says=("twice",)).items()},
    **pair("own_retry_cron", temporary("own_retries.sql", *PROVIDER_ERROR, "--cron",
                                       "--setup", "insert into invoices values ('{id}')",
                                       "--", "python3", "own_retries.py", "due", "cron"), says=("twice",)),
    "own_retry_tomorrow": Case(own_retry("tomorrow"), PASS, leaves_out=("when retries.run_at is due",)),
    "own_retry_logged": Case(own_retry("logged", *PROVIDER_ERROR), PASS, leaves_out=("error_log (time alone",)),
    "own_retry_purging": Case(own_retry("purging"), PASS, leaves_out=("time alone changes your results",)),
    "own_retry_purging:bug": Case(own_retry("purging", *PROVIDER_ERROR), FAIL, says=("charged twice",)),
    # Repeats that look like the usual work.
    **pair("two_tables", (*REDELIVERY, "--contract", "{}", "--", "python3", "bookings.py", "two_tables"),
           says=("twice",)),
    "two_listeners": Case(LISTENERS, PASS),
    "two_listeners:bug": Case(LISTENERS, FAIL, says=("even without a fault, your consumer sent the same mail",)),
    # Faults that each source and service must have.
    **pair("unnamed_record", announcer("kafka", "--kafka"), says=("a lost message",)),
    **pair("unnamed_publish", announcer("rabbitmq", "--queue"), says=("a lost message",)),
    **pair("unnamed_mail", member("extend", "--smtp", "--setup", "insert into purchases values ('{id}', 'one')"),
           says=("accounts.days changed too little",)),
    **pair("swallowed_setting", member("price"), says=("fail at the 4th query",)),
    **variants("redis_error", ("--jobs", "1", "--proxy", REDIS, "--webhook", "/hook", "--", "python3", "members.py",
                               "store"), ("maxmemory", "ReadOnly", "Loading", "ExecAbort")),
    **variants("redis_read", celery_task("reward {id}", *REFUSED_READ), ["bonus"], never_says=("retry_policy",)),
    "redis_read:impatient": Case(celery_task("reward {id}", *REFUSED_READ), FAIL, says=("retry_policy",)),
    **variants("pool", celery_task("pay {id}"), ["child"], says=("task_reject_on_worker_lost",)),
    "refused_job": Case(celery_task("ship {id}", *REFUSED_JOB), PASS, says=("OOM",)),
    "refused_job:link": Case(celery_task("ship {id} shipments", *REFUSED_JOB), FAIL, says=("refuses a new job",)),
    **variants("endpoint_job", celery_worker("--fault", "fail before the request of job 1"), ["unqueued"]),
    "worker_outage": Case(celery_worker(*OUTAGE), PASS, says=("outlasted",)),
    "worker_outage:limit": Case(celery_worker("--skip", "pop,kill,cut,twin,replica,race,cross,rel,second,late,early"),
                                FAIL, says=("retries run out",)),
    **variants("max_retries", temporary("members.sql", *OUTAGE, "--horizon", "3min", "--queue", "celery",
                                        "--task", "pay", "--", *POOL), ["limit"], says=("max_retries",)),
    **variants("max_retries_follow_up", temporary("members.sql", *OUTAGE, "--horizon", "3min", "--queue", "celery",
                                                  "--task", "ship", "--payload", '["{id}"]', "--", *POOL),
               ["limit"], says=("max_retries",)),
    # Mail that is repeated avoidably.
    **pair("mail_then_call", mailer("then_call", "--mock", "analytics.test"), says=("mailed",)),
    **pair("mail_then_error",
           mailer("then_call", "--mock", "analytics.test", "--fault", "fail before the API call of job 1")),
    **pair("mail_then_mail", mailer("then_mail"), says=("mailed twice",)),
    **pair("mail_in_parallel", mailer("in_parallel"), says=("mailed",)),
    # Scheduled jobs, sequences, long outages and the horizon.
    "overlapping_runs": Case((*STRICT, *billing("advisory")), PASS),
    "overlapping_runs:bug": Case(billing(), FAIL, says=("overlapping",)),
    "browser_race": Case((*STRICT, *checkout()), PASS, is_quick=False),
    "browser_race:bug": Case(checkout("unlocked_GET"), FAIL, is_quick=False,
                             says=(r"sequence race 2\+1 before the SQLite write",)),
    "retry_limit": Case(retries("9", "25"), PASS, says=("outlasted an outage of 60 s",)),
    "retry_limit:bug": Case(retries("4", "3"), FAIL, says=(r"retries run out after 4 failed requests in \d+ s",)),
    **pair("retry_record", republisher("payments"), says=("retries run out",)),
    **pair("retry_record_uncommitted", republisher("payments", "uncommitted"), says=("retries run out",)),
    **pair("retry_topic_uncommitted", republisher("payments-retry", "uncommitted"), says=("retries run out",)),
    "last_attempt": Case(last_attempt(*OUTAGE), PASS, says=("was parked in bull:payments",)),
    "last_attempt:bug": Case(last_attempt(), FAIL, says=("retries run out",), never_says=("parked",)),
    "last_attempt:patient": Case(last_attempt(*OUTAGE), PASS, says=("outlasted",), never_says=("gave up",)),
    "local_times": Case(LOCAL_TIMES, PASS, says=("min later",)),
    **{"local_times:" + bug: Case(LOCAL_TIMES, FAIL, says=("15 min",)) for bug in ("no_rescue", "forever")},
    "local_times:tomorrow": Case(LOCAL_TIMES, ("inconclusive",), says=("will run it 142[0-9] min",)),
    # Three larger consumers with named effects.
    "inbox": Case(INBOX, PASS),
    "inbox:record_first": Case(INBOX, FAIL),
    "inbox:no_row_lock": Case(INBOX, FAIL),
    "inbox:stock_twice": Case(INBOX, FAIL, says=("stock",)),
    "refund": Case(REFUND, PASS),
    "lock": Case(LOCK, PASS),
    "lock:locked_is_ok": Case(LOCK, FAIL),
    "lock:setnx_expire": Case(LOCK, FAIL, says=("expiry",), never_says=("duplicate with 2xx",)),
    "lock:credit_then_mark": Case(LOCK, FAIL),
    "lock:fee_per_retry": Case(LOCK, FAIL),
    "kafka": Case(BATCH, PASS),
    "kafka:poison_drops": Case(BATCH, FAIL, says=("unreadable",)),
    "kafka:poison_blocks": Case(BATCH, FAIL, says=("unreadable",)),
    "kafka:skip_on_error": Case(BATCH, FAIL),
    "kafka:last_wins": Case(BATCH, FAIL),
}
