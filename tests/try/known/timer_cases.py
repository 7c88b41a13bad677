"""Known consumers that keep running and have their own scheduler."""
import time

from known.cases import FAIL, NO_PASS, PASS, QUESTION, Case, pair

TWIN, SECOND_RUN = "twin before the SQLite write of job 1", "second run after the exit of job 1"
TWO_INSTANCES = ("twice", "Each instance of your consumer has its own timer")
EVERY_TICK = ("twice", "still due in later ticks, and a second instance adds its own")
# It is about noon in this zone. Midnight between --setup and a tick would leave nothing that is due "today".
NOON = f"TZ=Etc/GMT{time.gmtime().tm_hour - 12:+d}"


def daily(timer, job, fault, *options):
    return (*options, *(("--fault", fault) if fault else ()), "--jobs", "1", "--cron", "--every", "1d",
            "--env", NOON, "--setup", NOON + " python3 timers.py {id}", "--", "python3", "timers.py", timer, job)


def interval(*options):
    return (*options, "--jobs", "1", "--cron", "--every", "5min", "--setup", "mkdir -p due; touch due/{id}",
            "--", "node", "interval.cjs")


CASES = {
    **pair("timer_claim", daily("loop", "claim", TWIN), says=TWO_INSTANCES),
    **pair("timer_catch_up", daily("loop", "catch_up", "missed run at the start of job 1"), says=("missed one",)),
    **pair("timer_interest", daily("loop", "interest", SECOND_RUN), says=EVERY_TICK),
    "timer_forgets_charge": Case(daily("loop", "forget_charge", ""), FAIL,
                                 says=(*EVERY_TICK, r"\d\. A second instance of your consumer"), is_quick=False),
    "timer_forgets_credit": Case(daily("loop", "forget_credit", SECOND_RUN), FAIL, says=EVERY_TICK,
                                 never_says=(r"id=try-\d",)),
    "timer_reminds_twice": Case(daily("loop", "remind_twice", "missed run at the start of job 1", "--smtp"), FAIL,
                                says=("still due in a later run",
                                      "payment 2: update invoices, in the rows of an earlier"),
                                never_says=("once for each period", "insert into")),
    "timer_interest_crash": Case(daily("loop", "interest", "kill before the SQLite write of job 1"), QUESTION),
    **pair("apscheduler_claim", daily("apscheduler", "claim", ""), says=TWO_INSTANCES),
    **pair("apscheduler_reminder", daily("apscheduler", "remind", SECOND_RUN, "--smtp"), says=TWO_INSTANCES),
    **pair("apscheduler_catch_up", daily("apscheduler", "catch_up", "kill before the SQLite write of job 1"),
           says=("no longer select the work",)),
    "apscheduler_slow_claim:bug": Case(daily("apscheduler", "slow_claim", TWIN), NO_PASS),
    "set_interval": Case(interval(), PASS),
    "set_interval:no_key": Case(interval("--fault", "twin before the charge of job 1"), FAIL, says=TWO_INSTANCES),
    "set_interval:stays_running": Case(interval("--fault", "fail before the charge of job 1"), FAIL,
                                       says=("later ticks do no work", r"at interval.cjs:\d+")),
}
