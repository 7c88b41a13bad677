"""Correct handlers. consumer/handler.py defines what their steps and settings mean."""
SOURCES = ("webhook", "rabbitmq", "kafka", "lambda")
TRANSIENT_ERRORS = ("limited", "conflict", "unavailable", "network")

# For each table: its possible names, its key, the possible names of its value, and the value's type.
# Some business tables sound like bookkeeping, and the reverse.
TABLES = {
    "processed": ("processed handled_payments idempotency_keys receipts applied completed_refs once", "ref",
                  "done flag", "int"),
    "inbox": ("inbox webhook_events seen_messages stripe_events incoming notifications", "event_id", "done", "int"),
    "orders": ("orders bookings print_jobs rentals checkouts appointments service_requests", "order_id",
               "status state stage payment_status", "text"),
    "ledger": ("ledger journal credit_events payment_history postings royalties topups commission_entries", "order_id",
               "amount cents minor_units value", "int"),
    "invoices": ("invoices bills statements vouchers", "order_id", "total due", "int"),
    "wallets": ("wallets accounts loyalty players prepaid_cards purses", "customer_id",
                "balance points gems minutes", "bigint"),
    "stock": ("stock catalog shelves warehouse_bins", "sku", "units available on_hand pieces", "int"),
    "subscriptions": ("subscriptions licenses passes domains", "customer_id",
                      "paid_until expires_at valid_through renews_on", "date"),
    "coupons": ("used_coupons redemptions", "order_id", "used", "int"),
    "prices": ("prices quotes offers carts", "order_id", "amount payable", "int"),
    "audit": ("audit_log webhook_calls activity delivery_history order_audit ingest_log timeline handler_runs",
              "order_id", "note action step", "text"),
    "attempts": ("attempts deliveries retry_counts message_stats processing_state receive_counts", "order_id",
                 "attempts deliveries tries times_seen n", "int"),
}


def step(name, **settings):
    return {"do": name, **settings}


def has_step(handler, *names):
    return any(each["do"] in names for each in handler["steps"])


def transaction(*steps):
    return [step("begin"), *steps, step("commit")]


def paid():
    return step("status", status="paid")


def claim_after_calls(calls, writes):
    return calls + transaction(step("claim", key="payment"), *writes, paid())


def claim_around_calls(calls, writes):
    return transaction(step("claim", key="payment"), *calls, *writes)


def check_then_claim(calls, writes):
    return [step("check", key="payment", locks=False), *claim_after_calls(calls, writes)]


def locked_order(calls, writes):
    return [step("open_order", status="new"), *transaction(step("check_order", locks=True), *calls, *writes, paid())]


def conditional_update(calls, writes):
    return [step("open_order", status="new"), *calls, *transaction(step("claim_order"), *writes)]


def advisory_lock(calls, writes):
    return transaction(step("advisory_lock", key="payment"), step("check", key="payment", locks=False),
                       *calls, *writes, step("mark", key="payment"))


def watched_mark(calls, writes):
    return calls + transaction(step("check", key="payment", locks=True), *writes, step("mark", key="payment"))


def idempotent_writes(calls, _):
    return [*calls, step("invoice"), paid()]


SQL_DESIGNS = (claim_after_calls, claim_around_calls, check_then_claim, locked_order, conditional_update,
               idempotent_writes)
DESIGNS = {"postgres": (*SQL_DESIGNS, advisory_lock), "sqlite": (*SQL_DESIGNS, watched_mark),
           "redis": (watched_mark, locked_order, idempotent_writes)}


def has_event_ids(source):
    """RabbitMQ gives a message no ID of its own."""
    return source != "rabbitmq"


def provider_calls(random):
    charge = step("charge", key="payment")
    first, second = (step("transfer", key="payment", to=to, amount=amount)
                     for to, amount in (("acct_a", 300), ("acct_b", 150)))
    return random.choice([[], [], [charge], [charge], [charge], [charge], [charge, first], [first, second]])


def add_extras(random, source, store, steps):
    if store != "redis" and has_event_ids(source) and step("begin") in steps and random.random() < 0.25:
        steps.insert(steps.index(step("begin")) + 1, step("claim", table="inbox", key="event"))
    if store != "redis" and random.random() < 0.15:
        steps[:0] = transaction(step("use_coupon"), step("fix_price"))
    if random.random() < (0.5 if store == "redis" else 0.1):
        steps.insert(0, step("lease", key="payment", expiry="atomic"))
    if random.random() < 0.2:
        steps.insert(0, step("count_attempt"))
    if random.random() < 0.2:
        steps.insert(0, step("audit", note="received"))
    if random.random() < 0.1:
        steps.append(step("audit", note="handled"))


def reactions(random):
    return {**dict.fromkeys(TRANSIENT_ERRORS, random.choice(["redeliver", "retry"])),
            **dict.fromkeys(("store", "locked", "exhausted", "invalid", "duplicate"), "redeliver"),
            "declined": random.choice(["drop", "record", "redeliver"])}


def correct_handler(random, source):
    store = random.choice(["postgres", "postgres", "sqlite", "sqlite", "redis"])
    design = random.choice(DESIGNS[store])
    writes = random.sample(["ledger", "credit", "stock"] + ["extend"] * (store != "redis"), random.choice([1, 1, 2]))
    steps = design(provider_calls(random), [step(name) for name in writes])
    has_status = paid() in steps or step("claim_order") in steps
    add_extras(random, source, store, steps)
    handler = {
        "source": source, "store": store, "design": design.__name__, "mutations": [], "steps": steps,
        "older_steps": [step("open_order", status="pending")] if has_status and random.random() < 0.4 else [],
        "errors": reactions(random),
        "open_transaction": "rollback", "logged_outcomes": [], "has_setup": False,
        "requeue": "publish_then_acknowledge" if source == "rabbitmq" and random.random() < 0.3 else "by_source",
        "batch": {"unreadable": random.choice(["skip", "skip", "skip", "fail"]), "limit": None,
                  "after_failure": random.choice(["continue", "fail_rest", "fail_all"]),
                  "one_per": random.choice([None, None, "payment"])},
        "keeps_connections": random.random() < 0.8,
        "tables": {role: {"name": random.choice(names.split()), "key": key, "value": random.choice(values.split()),
                          "type": kind} for role, (names, key, values, kind) in TABLES.items()},
    }
    # Only Lambda can retry an unreadable message without its neighbours.
    if source == "kafka" or handler["batch"]["after_failure"] != "continue":
        handler["batch"]["unreadable"] = "skip"
    return handler
