"""Interprets a handler that is given as data. It does no I/O.

`handle` yields requests, which are tuples that start with a service and an operation. The caller sends the response,
or throws a Failure. The real consumer and the model both run this code, so they agree on what a handler does.
"""
IN_PROCESS_ATTEMPTS = 3
DISCOUNT, FEE = 500, 30


class Failure(Exception):
    """An error of a service. Its argument is a key of the handler's `errors`."""


class Finished(Exception):
    """The rest of the steps is skipped, and an open transaction commits."""


class Message:
    def __init__(self, payment, event, account, amount, is_older=False, is_redelivered=False):
        self.payment, self.event, self.account, self.amount = payment, event, account, amount
        self.is_older, self.is_redelivered = is_older, is_redelivered


class Delivery:
    """Runs the steps for one message. The step {"do": "x"} is the method `do_x`."""

    def __init__(self, handler, message):
        self.handler, self.message = handler, message
        self.amount = message.amount
        self.is_in_transaction = False
        self.unlocks = []

    def run(self):
        """Returns the reaction to the error that ended the steps, or "done"."""
        error, reaction = None, "done"
        try:
            yield from self.run_steps()
        except Failure as failure:
            error = failure.args[0]
            reaction = self.handler["errors"][error]
            if self.is_in_transaction:
                yield from without_failure(("store", self.handler["open_transaction"]))
            yield from self.log("failed")
        if reaction == "record":
            is_recorded = yield from without_failure(("store", "put", "orders", self.message.payment, "declined"))
            reaction = "drop" if is_recorded else "redeliver"
        for request, leaks_after in reversed(self.unlocks):
            if error not in leaks_after:
                yield from without_failure(request)
        if reaction == "redeliver_once":
            return "drop" if self.message.is_redelivered else "redeliver"
        return reaction

    def run_steps(self):
        for step in self.handler["older_steps" if self.message.is_older else "steps"]:
            if step.get("only_if_redelivered") and not self.message.is_redelivered:
                continue
            try:
                yield from getattr(self, "do_" + step["do"])(step)
            except Finished:
                yield from self.do_commit({})
                yield from self.log("duplicate")
                return
            except Failure:
                if self.is_in_transaction or not step.get("swallows_errors"):
                    raise
        yield from self.do_commit({})

    def key(self, step):
        return getattr(self.message, step.get("key", "payment"))

    # Transactions and locks.

    def do_begin(self, _):
        if not self.is_in_transaction:
            yield "store", "begin"
            self.is_in_transaction = True

    def do_commit(self, _):
        if self.is_in_transaction:
            self.is_in_transaction = False
            yield "store", "commit"

    def do_advisory_lock(self, step):
        yield "store", "lock", "advisory", self.key(step)

    def do_mutex(self, step):
        key = self.key(step) if "key" in step else "all"
        yield "process", "lock", key
        self.unlocks.append((("process", "unlock", key), step.get("leaks_after", ())))

    def do_lease(self, step):
        key = self.key(step)
        if not (yield "leases", "take", key, step["expiry"] == "atomic"):
            raise Failure("locked")
        self.unlocks.append((("leases", "release", key), ()))
        if step["expiry"] == "separate":
            yield "leases", "expire", key

    def do_acknowledge(self, step):
        yield "source", "acknowledge"
        yield "process", "sleep", step["then_wait_ms"]

    # Deduplication.

    def do_claim(self, step):
        if not (yield "store", "insert", step.get("table", "processed"), self.key(step), 1):
            raise Failure("duplicate") if step.get("raises") else Finished()

    def do_claim_in_memory(self, step):
        if not (yield "process", "remember", self.key(step)):
            raise Finished()

    def do_check(self, step):
        if (yield "store", "get", "processed", self.key(step), step["locks"]):
            raise Finished()

    def do_mark(self, step):
        yield "store", "put", "processed", self.key(step), 1

    def do_open_order(self, step):
        yield "store", "insert", "orders", self.message.payment, step["status"]

    def do_check_order(self, step):
        if (yield "store", "get", "orders", self.message.payment, step["locks"]) == "paid":
            raise Finished()

    def do_claim_order(self, _):
        if not (yield "store", "change", "orders", self.message.payment, "paid"):
            raise Finished()

    # Business changes.

    def do_status(self, step):
        yield "store", "put", "orders", self.message.payment, step["status"]

    def do_ledger(self, _):
        yield "store", "append", "ledger", self.message.payment, self.amount

    def do_comment(self, _):
        yield "store", "append", "comments", self.message.payment, "Thank you for your order"

    def do_invoice(self, _):
        yield "store", "put", "invoices", self.message.payment, self.amount

    def do_credit(self, step):
        yield from self.add(step, "wallets", self.message.account, self.amount)

    def do_stock(self, step):
        yield from self.add(step, "stock", "mug", -1)

    def do_extend(self, _):
        yield "store", "add", "subscriptions", self.message.account, 30

    def add(self, step, table, key, amount):
        if step.get("reads_first"):
            before = yield "store", "get", table, key, False
            yield "store", "put", table, key, int(before or 0) + amount
        else:
            yield "store", "add", table, key, amount

    def do_use_coupon(self, _):
        if (yield "store", "insert", "coupons", self.message.payment, 1):
            self.amount -= DISCOUNT

    def do_fix_price(self, _):
        if not (yield "store", "insert", "prices", self.message.payment, self.amount):
            self.amount = int((yield "store", "get", "prices", self.message.payment, False))

    # Bookkeeping, which may differ after a fault.

    def do_audit(self, step):
        yield "store", "append", "audit", self.message.payment, step["note"]

    def do_count_attempt(self, _):
        yield "store", "add", "attempts", self.message.payment, 1

    def log(self, outcome):
        if outcome in self.handler["logged_outcomes"]:
            yield from without_failure(("store", "append", "audit", self.message.payment, outcome))

    # Mail.

    def do_mail(self, step):
        yield "mail", "send", self.message.payment, step["subject"]

    def do_mail_once(self, step):
        """Sends a mail that has its own record. The record's lock keeps a concurrent duplicate waiting."""
        has_own_transaction = not self.is_in_transaction and not step.get("records_first")
        if has_own_transaction:
            yield from self.do_begin(step)
        if (yield "store", "insert", "mailed", self.key(step), 1):
            yield from self.do_mail(step)
        if has_own_transaction:
            yield from self.do_commit(step)

    # The provider, and a carrier's API that has the same rules for idempotency keys.

    def do_charge(self, step):
        yield from self.call(step, "charges", self.amount, self.message.account)

    def do_transfer(self, step):
        yield from self.call(step, "transfers", step["amount"], step["to"])

    def do_ship(self, step):
        yield from self.call(step, "parcels", self.amount, step["to"])

    def call(self, step, path, amount, party):
        key, currency = (yield from self.idempotency_key(step)), "eur"
        for _ in range(IN_PROCESS_ATTEMPTS):
            try:
                yield "provider", path, key, self.message.payment, amount, currency, party
                return
            except Failure as failure:
                reaction = self.handler["errors"][failure.args[0]]
                if reaction == "ignore":
                    return
                if reaction != "retry":
                    raise
            change = step.get("retry_changes")
            amount += FEE if change == "amount" else 0
            currency = "usd" if change == "currency" else currency
            party = "acct_platform" if change == "recipient" else party
            key = key + "-retry" if key and change == "key" else key
            yield "process", "sleep", 5
        raise Failure("exhausted")

    def idempotency_key(self, step):
        if step["key"] == "none":
            return None
        suffix = (yield "process", step["suffix"]) if "suffix" in step else ""
        return f"{step.get('to', 'charge')}-{self.key(step)}{suffix}"


def without_failure(request):
    try:
        yield request
    except Failure:
        return False
    return True


def handle_message(handler, message):
    """Returns whether the source may forget the message."""
    reaction = yield from Delivery(handler, message).run()
    if reaction != "redeliver":
        return True
    if handler["requeue"] == "by_source":
        return False
    if handler["requeue"] == "acknowledge_then_publish":
        yield "source", "acknowledge"
    yield "source", "republish"
    return True


def failures_in(handler, batch):
    rules, failed, seen = handler["batch"], [], set()
    if None in batch and rules["unreadable"] == "drop_batch":
        return []
    for index, message in enumerate(batch):
        if message is None:
            if rules["unreadable"] == "drop_rest":
                break
            is_done = rules["unreadable"] == "skip"
        else:
            group = (getattr(message, rules["one_per"]), message.is_older) if rules["one_per"] else index
            is_done = group in seen or (yield from handle_message(handler, message))
            seen.add(group)
        if is_done:
            continue
        failed.append(index)
        if rules["after_failure"] == "fail_all":
            return range(len(batch))
        if rules["after_failure"] == "fail_rest":
            return range(index, len(batch))
        if rules["after_failure"] == "forget_rest":
            break
    return failed[-1:] if rules["after_failure"] == "report_last" else failed


def handle(handler, batch):
    """Handles a list of messages, in which None is an unreadable one. The last request lists those that failed."""
    failed = yield from failures_in(handler, batch[:handler["batch"]["limit"]])
    yield "source", "finish", tuple(failed)
