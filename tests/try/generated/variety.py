"""Adds features and names to a correct design, and keeps it correct."""
from .designs import correct_handler, has_step, step
from .mutations import CALLS, WRITES

# For each table: possible names, each with its key and its value.
FOREIGN_NAMES = {
    "processed": ("erledigt kennung fertig", "procesados clave hecho"),
    "inbox": ("eingang ereignis fertig", "kotak_masuk peristiwa selesai"),
    "orders": ("pedidos pedido estado", "pesanan nomor keadaan"),
    "ledger": ("buchungen auftrag betrag", "asientos pedido importe"),
    "invoices": ("factures commande montant", "tagihan nomor jumlah"),
    "wallets": ("konten kunde guthaben", "dompet pelanggan saldo"),
    "stock": ("lager artikel bestand", "existencias producto unidades"),
    "subscriptions": ("abonnements abonne echeance", "langganan pelanggan berlaku"),
    "coupons": ("gutscheine auftrag benutzt", "cupones pedido usado"),
    "prices": ("preise auftrag betrag", "harga nomor jumlah"),
    "comments": ("mensajes pedido contenido", "kommentare auftrag inhalt"),
    "mailed": ("verschickt kennung fertig", "enviados clave hecho"),
    "audit": ("protokoll auftrag vorgang", "bitacora pedido accion"),
    "attempts": ("versuche auftrag anzahl", "percobaan nomor kali"),
}
# Business data is named like bookkeeping, and bookkeeping like business data.
MISLEADING_NAMES = {
    "processed": ("payments order_id quantity", "purchases order_id amount"),
    "inbox": ("sales sale_id units", "tickets ticket_id seats"),
    "orders": ("webhook_events ref last_error", "sync_runs ref step"),
    "ledger": ("audit_log ref raw", "shipment_requests ref payload"),
    "invoices": ("inbox ref version", "request_cache ref checksum"),
    "wallets": ("retry_counts ref attempts", "metrics ref raw"),
    "stock": ("locks ref version", "rate_limits ref retries"),
    "subscriptions": ("leases ref locked_until", "heartbeats ref updated_at"),
    "coupons": ("rewards order_id points", "gifts order_id quantity"),
    "prices": ("idempotency_keys ref response", "traces ref duration"),
    "comments": ("messages ref note", "debug_log ref action"),
    "mailed": ("payouts order_id amount", "licenses order_id seats"),
    "audit": ("shipments order_id status", "ledger order_id kind"),
    "attempts": ("wallets order_id balance", "credits order_id amount"),
}
JOB_NAMES = {"usual": "jobs attempts locked_until", "foreign": "tareas intentos plazo",
             "misleading": "bookings quantity paid_until"}


def end_of_calls(handler):
    """Returns the position after the last call. Without calls, it is that of the first write."""
    names = [each["do"] for each in handler["steps"]]
    calls = [index + 1 for index, name in enumerate(names) if name in CALLS]
    return calls[-1] if calls else next(index for index, name in enumerate(names) if name in WRITES)


def add_mock(handler):
    handler["steps"].insert(end_of_calls(handler), step("ship", key="payment", to="depot"))


def add_mail(handler):
    """Within the handler's transaction, a mail shares the payment's record and lock."""
    index = end_of_calls(handler)
    before = handler["steps"][:index]
    is_in_transaction = before.count(step("begin")) > before.count(step("commit"))
    handler["steps"].insert(index, step("mail" if is_in_transaction else "mail_once", subject="Your receipt"))
    handler["errors"]["mail"] = "redeliver"
    handler["tables"]["mailed"] = {"name": "sent_mails", "key": "ref", "value": "done", "type": "int"}


def add_text(handler):
    """The text replaces a write, so that it is sometimes the only one."""
    next(each for each in handler["steps"] if each["do"] in WRITES)["do"] = "comment"
    handler["tables"]["comments"] = {"name": "comments", "key": "order_id", "value": "content", "type": "text"}


def add_setup(handler):
    handler["has_setup"] = True
    handler["steps"] = [each for each in handler["steps"] if each["do"] != "open_order"]


def add_log(handler):
    handler["logged_outcomes"] = ["duplicate", "failed"]


def add_counter(handler):
    handler["steps"].insert(0, step("count_attempt"))


def feature_chances(handler):
    return {add_mock: 0.3,
            add_mail: 0.4 * (handler["store"] != "redis"),  # Redis has no lock that lasts until the mail's record.
            add_text: 0.35 * (handler["design"] != "idempotent_writes"),
            add_setup: 0.45 * has_step(handler, "status", "claim_order"),
            add_log: 0.25,
            add_counter: 0.15 * (not has_step(handler, "count_attempt"))}


def add_jobs(random, handler, naming):
    handler["jobs"] = {**dict(zip(("name", "counter", "lease"), JOB_NAMES[naming].split())),
                       "selects_first": random.random() < 0.5, "deletes": random.random() < 0.5}
    # A trial cannot remove a job from this queue, so the worker gives up a job that can never succeed.
    handler["errors"]["declined"] = random.choice(["drop", "record"])
    handler["batch"]["unreadable"] = "skip"


def varied_handler(random, source):
    handler, naming = correct_handler(random, source), random.choice(list(JOB_NAMES))
    handler["features"] = [naming + " names"]
    for add, chance in feature_chances(handler).items():
        if random.random() < chance:
            add(handler)
            handler["features"].append(add.__name__.removeprefix("add_"))
    if source == "polling":
        add_jobs(random, handler, naming)
    if names := {"foreign": FOREIGN_NAMES, "misleading": MISLEADING_NAMES}.get(naming):
        for role, table in handler["tables"].items():
            table.update(zip(("name", "key", "value"), random.choice(names[role]).split()))
    return handler
