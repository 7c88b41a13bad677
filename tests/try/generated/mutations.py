"""Small changes to a handler. A change may be harmless: only the model says whether the result is broken.

Each mutation changes the handler in place, and may return a detail for its name.
"""
from .designs import TRANSIENT_ERRORS, has_event_ids, step

CALLS = ("charge", "transfer", "ship")
GUARDS = ("claim", "check", "check_order", "claim_order")
WRITES = ("ledger", "credit", "stock", "extend", "status", "invoice", "comment")
MAILS = ("mail", "mail_once")
MUTATIONS, MAIL_MUTATIONS = [], []


class DoesNotApply(Exception):
    pass


def mutation(function):
    MUTATIONS.append(function)
    return function


def mail_mutation(function):
    MAIL_MUTATIONS.append(function)
    return function


def require(condition):
    if not condition:
        raise DoesNotApply()


def steps_named(handler, *names):
    found = [each for each in handler["steps"] if each["do"] in names]
    require(found)
    return found


def position(random, handler, *names):
    chosen = random.choice(steps_named(handler, *names))
    return next(index for index, each in enumerate(handler["steps"]) if each is chosen)


def choose(random, target, name, *values):
    target[name] = random.choice(values)
    return target[name]


def other_keys(handler):
    return ["account"] + ["event"] * has_event_ids(handler["source"])


def require_batches(handler):
    require(handler["source"] in ("kafka", "lambda"))


# The order of the steps, and transactions.

@mutation
def move_step(random, handler):
    moved = handler["steps"].pop(position(random, handler, *CALLS, *GUARDS, *WRITES, "mark"))
    handler["steps"].insert(random.randint(0, len(handler["steps"])), moved)
    return moved["do"]


@mutation
def move_step_last(random, handler):
    handler["steps"].append(handler["steps"].pop(position(random, handler, *CALLS, *WRITES, "mark")))
    return handler["steps"][-1]["do"]


@mutation
def remove_step(random, handler):
    return handler["steps"].pop(position(random, handler, *GUARDS, "mark", "advisory_lock", "open_order"))["do"]


@mutation
def remove_transaction(random, handler):
    del handler["steps"][position(random, handler, "begin")]


@mutation
def split_transaction(random, handler):
    begin = position(random, handler, "begin")
    commit = handler["steps"].index(step("commit"), begin)
    require(commit - begin > 2)
    middle = random.randrange(begin + 2, commit)
    handler["steps"][middle:middle] = [step("commit"), step("begin")]


@mutation
def forget_price(random, handler):
    index = position(random, handler, "fix_price")
    handler["steps"][index:index] = [step("commit"), step("begin")]


@mutation
def commit_after_error(_, handler):
    require(steps_named(handler, "begin") and steps_named(handler, *CALLS))
    handler["open_transaction"] = "commit"


@mutation
def acknowledge_early(random, handler):
    require(handler["source"] != "lambda")
    handler["steps"].insert(position(random, handler, "begin", *CALLS, "invoice"),
                            step("acknowledge", then_wait_ms=random.choice([0, 0, 50, 700])))


@mutation
def write_on_a_timer(random, handler):
    require(handler["source"] == "webhook")
    write = handler["steps"].pop(position(random, handler, *WRITES))
    handler["steps"] += [step("acknowledge", then_wait_ms=1500), write]
    return write["do"]


# Keys and amounts.

@mutation
def provider_key(random, handler):
    return choose(random, random.choice(steps_named(handler, *CALLS)), "key", "none", *other_keys(handler))


@mutation
def provider_key_suffix(random, handler):
    return choose(random, random.choice(steps_named(handler, *CALLS)), "suffix", "random", "date")


@mutation
def deduplication_key(random, handler):
    key = random.choice(other_keys(handler))
    for each in steps_named(handler, "claim", "check", "mark"):
        each["key"] = key
    return key


@mutation
def deduplicate_in_memory(random, handler):
    random.choice(steps_named(handler, "claim", "check"))["do"] = "claim_in_memory"


@mutation
def check_only_redeliveries(random, handler):
    require(handler["source"] in ("rabbitmq", "lambda"))
    random.choice(steps_named(handler, "check", "check_order"))["only_if_redelivered"] = True


@mutation
def retry_changes(random, handler):
    call = random.choice(steps_named(handler, *CALLS))
    handler["errors"].update(dict.fromkeys(TRANSIENT_ERRORS, "retry"))
    return choose(random, call, "retry_changes", "amount", "currency", "key", *["recipient"] * ("to" in call))


@mutation
def older_event_overwrites(_, handler):
    require(handler["older_steps"])
    handler["older_steps"] = [step("status", status="pending")]


@mutation
def older_event_checks_first(_, handler):
    require(handler["older_steps"])
    handler["older_steps"] = [step("check_order", locks=False), step("status", status="pending")]


@mutation
def older_event_claims_payment(_, handler):
    require(handler["older_steps"] and steps_named(handler, "claim", "check"))
    handler["older_steps"].append(step("mark", key="payment"))


@mutation
def older_event_also_counts(random, handler):
    require(handler["older_steps"])
    handler["older_steps"].append(random.choice(steps_named(handler, "ledger", "credit", "stock", "extend")))


# Locks.

@mutation
def read_without_lock(random, handler):
    check = random.choice(steps_named(handler, "check", "check_order"))
    require(check["locks"])
    check["locks"] = False


@mutation
def check_instead_of_claim(random, handler):
    claim = random.choice(steps_named(handler, "claim"))
    require("table" not in claim)
    claim["do"] = "mark"
    handler["steps"].insert(0, step("check", key=claim["key"], locks=False))


@mutation
def lock_in_memory(random, handler):
    require(handler["store"] != "sqlite")  # An endpoint with SQLite runs as one process, and the model has two.
    random.choice([read_without_lock, check_instead_of_claim])(random, handler)
    handler["steps"].insert(0, step("mutex", key="payment"))


@mutation
def lock_key(random, handler):
    return choose(random, random.choice(steps_named(handler, "advisory_lock", "lease")), "key", *other_keys(handler))


@mutation
def read_then_write(random, handler):
    random.choice(steps_named(handler, "credit", "stock"))["reads_first"] = True


@mutation
def lease_expiry(random, handler):
    return choose(random, steps_named(handler, "lease")[0], "expiry", "separate", "never")


@mutation
def accept_if_locked(_, handler):
    require(steps_named(handler, "lease"))
    handler["errors"]["locked"] = "drop"


@mutation
def leak_mutex_after_error(_, handler):
    require(handler["source"] != "lambda")  # Lambda replaces a process that hangs.
    handler["steps"].insert(0, step("mutex", leaks_after=list(handler["errors"])))


@mutation
def leak_mutex_after_decline(random, handler):
    require(handler["source"] != "lambda" and steps_named(handler, "charge"))
    choose(random, handler["errors"], "declined", "drop", "record")
    handler["steps"].insert(0, step("mutex", leaks_after=["declined"]))


# Reactions to errors.

@mutation
def drop_after_provider_error(random, handler):
    require(steps_named(handler, *CALLS))
    error = random.choice([*TRANSIENT_ERRORS, "exhausted"])
    handler["errors"][error] = "drop"
    return error


@mutation
def ignore_provider_error(random, handler):
    require(steps_named(handler, *CALLS))
    error = random.choice(["declined", "declined", "limited", "unavailable", "network"])
    handler["errors"][error] = "ignore"
    return error


@mutation
def drop_after_store_error(_, handler):
    handler["errors"]["store"] = "drop"


@mutation
def swallow_errors(random, handler):
    chosen = random.choice(steps_named(handler, *CALLS, "invoice", "audit", "count_attempt", "lease"))
    chosen["swallows_errors"] = True
    return chosen["do"]


@mutation
def redeliver_only_once(_, handler):
    require(handler["source"] in ("rabbitmq", "lambda") and handler["requeue"] == "by_source")
    handler["errors"] = {error: "redeliver_once" if reaction == "redeliver" else reaction
                         for error, reaction in handler["errors"].items()}


@mutation
def reject_duplicates(random, handler):
    require(handler["source"] == "kafka")  # Elsewhere, a duplicate that is never accepted blocks no payment.
    random.choice(steps_named(handler, "claim"))["raises"] = True


@mutation
def acknowledge_before_retry(_, handler):
    require(handler["source"] == "rabbitmq")
    handler["requeue"] = "acknowledge_then_publish"


# Batches.

@mutation
def unreadable_message(random, handler):
    require_batches(handler)
    return choose(random, handler["batch"], "unreadable", "drop_batch", "drop_rest")


@mutation
def failure_in_batch(random, handler):
    require_batches(handler)
    return choose(random, handler["batch"], "after_failure", "forget_rest", "report_last")


@mutation
def one_message_per_account(_, handler):
    require_batches(handler)
    handler["batch"]["one_per"] = "account"


@mutation
def first_message_only(_, handler):
    require_batches(handler)
    handler["batch"]["limit"] = 1


# Mail.

@mail_mutation
def mail_before_call(random, handler):
    mail = handler["steps"].pop(position(random, handler, *MAILS))
    handler["steps"].insert(position(random, handler, *CALLS), {**mail, "do": "mail"})


@mail_mutation
def mail_last(random, handler):
    handler["steps"].append(handler["steps"].pop(position(random, handler, *MAILS)))


@mail_mutation
def mail_without_record(_, handler):
    steps_named(handler, "mail_once")[0]["do"] = "mail"


@mail_mutation
def record_before_mail(_, handler):
    steps_named(handler, "mail_once")[0]["records_first"] = True


@mail_mutation
def mail_key(random, handler):
    return choose(random, steps_named(handler, "mail_once")[0], "key", *other_keys(handler))


@mail_mutation
def drop_after_mail_error(_, handler):
    require(steps_named(handler, *MAILS))
    handler["errors"]["mail"] = "drop"
