"""Known consumers whose failure got a wrong cause, or whose result depends on the sender."""
from known.cases import FAIL, PASS, QUESTION, STRICT, Case, pair, temporary

ORDER = ("--setup", "insert into orders values ('{id}')")
FINAL, MAY_REFUSE = ("--final-status", "4xx"), ("--final-status", "422", "--may-refuse")


def program(name, fault, *options):
    return temporary("causes.sql", "--fault", fault + " of job 1", "--horizon", "1min", *options,
                     "--", "python3", "causes.py", *name.split())


def endpoint(handler, fault, *options):
    return program("endpoint " + handler, fault, "--webhook", "/", "--payload", '{"order": "{id}"}', *options)


def withdrawal(*options):
    return endpoint("withdrawal", "rate limit before the charge", *options)


PLAIN_HOOK = ("--webhook", "/", "--payload", '{"id": "{id}"}')
ENDLESS_LOCK = (*PLAIN_HOOK, "--jobs", "1", "--horizon", "5min", "--proxy", "redis=temporary", "--compare", "*:*",
                "--fault", "kill after the request of job 1", "--", "python3", "two_bugs.py", "endless_lock")


def mailing_hook(handler):
    return temporary("two_bugs.sql", *PLAIN_HOOK, "--smtp", "--", "python3", "two_bugs.py", handler)


CASES = {
    "whole_row": Case(("--jobs", "1", "--webhook", "/", "--payload", '{"id": "{id}", "stage": "settled"}',
                       "--older", '{"id": "{id}", "stage": "pending"}',
                       "--", "python3", "two_bugs.py", "whole_row"), FAIL,
                      says=(r"Worst of 2 problems: early event race.*amount_paid \(0 instead of 999\).*Lock the row.*"
                            r"Another failure: late event.*bank_stage",), fails_fast=False),
    "two_grants": Case(temporary("two_bugs.sql", "--webhook", "/", "--payload", '{"id": "{id}"}',
                                 "--", "python3", "two_bugs.py", "two_grants"), FAIL,
                       says=(r"Worst of \d problems: [^.]*\. Result: "
                             r"payment 1 never written to credits\[kind=exports\]",
                             r"credits\[kind=exports\]: new rows: 0 instead of 1"),
                       fails_fast=False),
    "endless_lock": Case(ENDLESS_LOCK, FAIL, says=(r"Cause: The key lock:\* has no expiry",)),
    "endless_lock:repeats": Case(ENDLESS_LOCK, FAIL, says=("Cause: The provider cannot recognize a repeat",)),
    "job_before_commit": Case(temporary("two_bugs.sql", "--webhook", "/", "--payload", '{"id": "{id}"}', "--smtp",
                                        "--proxy", "redis=temporary", "--worker", "python3 two_bugs.py worker",
                                        "--", "python3", "two_bugs.py", "early_job"), FAIL,
                              says=("even without a fault, the job for payment 1 ran before its transaction",
                                    r"LPUSH.*two_bugs.py:\d+.*select \? from subscriptions.*database commits")),
    "read_before_commit": Case(temporary("two_bugs.sql", *PLAIN_HOOK, "--proxy", "redis=temporary",
                                         "--worker", "python3 two_bugs.py worker",
                                         "--", "python3", "two_bugs.py", "early_job"), FAIL,
                               says=("even without a fault, .* looked for its row in subscriptions",)),
    **{"work_before_commit_" + mode: Case(temporary("two_bugs.sql", *PLAIN_HOOK, "--proxy", "redis=temporary",
                                                    "--fault", "cut before the answer of job 1",
                                                    "--worker", "python3 two_bugs.py worker " + mode,
                                                    "--", "python3", "two_bugs.py", "early_job"), QUESTION,
                                          says=("job before commit",))
       for mode in ("counts", "joins", "renewals", "notes")},
    "thread_before_commit": Case(mailing_hook("early_thread"), FAIL,
                                 says=("even without a fault, another connection read subscriptions before",
                                       r"insert into subscriptions.*select \? from subscriptions.*database commits")),
    "never_mails": Case(mailing_hook("never_mails"), ("error",), says=("sent no mail to Ackboard's mail server",)),
    "mails_everyone": Case(mailing_hook("mails_everyone"), FAIL,
                           says=("even without a fault, your consumer sent the same mail more than once",
                                 r"delivers payment 2.*mail for payment 1 \(the 2nd mail\)\. \[two_bugs.py:\d+\]")),
    "update_before_commit": Case(temporary("two_bugs.sql", *PLAIN_HOOK, "--proxy", "redis=temporary",
                                           "--worker", "python3 two_bugs.py worker updates",
                                           "--", "python3", "two_bugs.py", "early_job"), FAIL,
                                 says=("even without a fault, .* its write to subscriptions changed no row",)),
    **pair("mail_in_memory", temporary("two_bugs.sql", *PLAIN_HOOK, "--smtp", "--quick", "--replicas", "1",
                                       "--", "python3", "two_bugs.py", "remembers_mail"),
           says=("kill before the answer of job 1",)),
    "mail_in_other_memory:bug": Case(temporary("two_bugs.sql", *PLAIN_HOOK, "--smtp",
                                               "--fault", "replica before the mail of job 1",
                                               "--", "python3", "two_bugs.py", "remembers_mail"), FAIL,
                                     says=("A redelivery sends the mail again",), never_says=("Take a lock",)),
    "final_duplicate": Case(endpoint("final_status", "cut before the answer", *FINAL), PASS),
    **pair("final_error", endpoint("final_status", "fail at the query", *FINAL), says=("422, which the sender takes",)),
    "retried_error": Case(endpoint("final_status", "fail at the query"), PASS, never_says=("sender retries",)),
    "retried_error:bug": Case(endpoint("final_status", "fail at the query"), QUESTION,
                              says=("whether the sender retries after status 422",)),
    **pair("withdrawal", withdrawal(*MAY_REFUSE), says=("undid the payment's change",), never_says=("twice",)),
    **pair("withdrawal_strict", withdrawal(*MAY_REFUSE, *STRICT), says=("undid the payment's change",)),
    "withdrawal:keeps_debit": Case(withdrawal(*MAY_REFUSE), FAIL, says=("already written to ledger",)),
    "withdrawal_owed": Case(withdrawal(*FINAL), FAIL, says=("add --may-refuse",)),
    **pair("mail_in_transaction", endpoint("two_mails", "fail before the 2nd mail", "--smtp", *ORDER),
           says=("inside a transaction", 'Repeated mail: "Thank you"')),
    **pair("unchecked_update", endpoint("conditional_update", "twin at the 2nd query", *ORDER),
           says=("conditional update", r"causes.py:\d+.{0,60}: update orders")),
    **pair("default_after_error", program("bonuses", "fail at the 2nd query", "--cron", *ORDER),
           says=("goes on with other values",)),
    "two_letters": Case(program("letters", "republish after the acknowledgment", "--smtp", "--enqueue",
                                """psql -qc "insert into letters (address) values ('{id}')" """), FAIL,
                        says=("--enqueue ran twice", "two rows to letters", "--skip republish")),
    **pair("auto_delete", program("tickets", "kill before the commit", "--queue", "tickets"),
           says=("queue is auto-delete",), never_says=("keeps exiting",)),
    **pair("row_number", temporary("causes.sql", "--smtp", "--proxy", "redis=temporary",
                                   "--fault", "kill before the mail of job 1",
                                   "--enqueue", "python3 row_numbers.py {id}",
                                   "--", "python3", "-m", "celery", "-A", "row_numbers", "worker", "-c", "1",
                                   "--without-mingle", "--without-gossip"), says=("acks_late",)),
}
