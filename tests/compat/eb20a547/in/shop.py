"""The endpoint of every trial. DOES selects its handler, and SAFE=no removes that handler's guard."""
import _thread, json, os, socket, sqlite3, sys, time

SAFE = os.environ.get("SAFE") != "no"
TABLES = """inbox (id text primary key, attempts int); ledger (id, amount); orders (id text primary key, status); plans (id, quota);
    carts (n integer primary key); drafts (n integer primary key); stock (sku text primary key, units); receipts (id text primary key, via);
    counters (name text primary key, value); audit_log (id); events (id, type); errors (id, text); mails (id, kind, channel);
    notes (id, reason); history (id, step); tmp_one (id); tmp_two (id); metrics (id); holds (id text primary key);
    customers (id text primary key); welcomes (id); mirror (object text primary key, id); samples (n)"""


def post(url, body, headers={}):
    from urllib.request import Request, urlopen
    return json.load(urlopen(Request(url, json.dumps(body).encode(), {"Content-Type": "application/json", **headers})))


def is_new(db, order):
    return db.execute("insert or ignore into inbox values (?, 1)", [order]).rowcount or not SAFE


def book(db, order, event):
    if is_new(db, order):
        db.execute("insert into ledger values (?, 999)", [order])


def audited(db, order, event):
    book(db, order, event)
    db.execute("insert into audit_log values (?)", [order])


def repeated(db, order, event):
    """A redelivery leaves one trace for each kind of selector."""
    db.execute("insert into audit_log values (?)", [order])
    if is_new(db, order):
        script = """insert into ledger values ('ID', 999); insert into orders values ('ID', 'paid'); insert into plans values ('ID', 100);
            delete from carts where n = (select min(n) from carts); update stock set units = units - 1 where sku = 'mug';
            update counters set value = value + 1 where name = 'sales';
            insert into receipts values ('ID', 'direct'); insert into events values ('ID', 'order.paid');
            insert into errors values ('ID', 'none'); insert into mails values ('ID', 'receipt', 'mail');
            insert into notes values ('ID', 'sale'); insert into history values ('ID', 'done')"""
    else:
        script = """update inbox set attempts = attempts + 1 where id = 'ID'; update receipts set via = 'retry' where id = 'ID';
            update counters set value = value + 1 where name = 'retries'; insert into events values ('ID', 'order.delayed');
            insert into errors values ('ID', 'seen twice today'); insert into mails values ('ID', 'reminder', 'sms');
            insert into notes values ('ID', null); insert or replace into stock values ('spare', 7); delete from drafts where n = (select min(n) from drafts);
            insert into history values ('ID', 'done'); insert into history values ('ID', 'again');
            insert into tmp_one values ('ID'); insert into tmp_two values ('ID')"""
    for statement in script.replace("ID", order).split(";"):
        db.execute(statement)


def measured(db, order, event):
    """A crash between the two commits loses the metric."""
    if is_new(db, order):
        db.execute("insert into ledger values (?, 999)", [order])
        db.commit()
        db.execute("insert into metrics values (?)", [order])
        db.execute("insert into samples select 1 from ledger")  # uneven: one more row for each payment


def charged(db, order, event):
    try:
        post(os.environ["PAYMENTS_URL"] + "/v1/charges", {"order": order, "amount": 999}, {"Idempotency-Key": order})
    except OSError as error:
        if getattr(error, "code", 0) != 402:
            raise
    db.execute("insert or ignore into holds values (?)", [order])


def welcomed(db, order, event):
    book(db, order, event)
    if db.execute("insert or ignore into customers values (?)", [event["customer"]]).rowcount:
        db.execute("insert into welcomes values (?)", [order])


def mirrored(db, order, event):
    if event["type"].startswith(("payment_intent.succeeded", "charge.succeeded", "checkout.session.completed", "invoice.")):
        book(db, order, event)
        db.execute("insert or ignore into mirror values (?, ?)", [event["data"]["object"]["object"] + "-" + order, order])


def paid_out(db, order, event):
    """Relies on the rules of payouts.json, and on its responses."""
    first = post("https://bank.example/payouts", {"payout": {"reference": order if SAFE else str(time.time())}, "order": order, "amount": 999})
    assert first["state"] == "sent" and first["order"] == order and first["fee"] == 19.9, first
    assert post("https://bank.example/rpc", {"op": "balance"}) == {"left": 100}


def answer(client):
    with client, client.makefile("rb") as stream:
        size = 0
        while line := stream.readline().strip():
            size = int(line[15:]) if line.lower().startswith(b"content-length:") else size
        body = stream.read(size)
        status = "200 OK" if READY or body else "404 Not Found"  # while it boots, it drops deliveries
        if body and READY:
            event, db = json.loads(body), sqlite3.connect("shop.db", timeout=10)
            try:
                db.execute("pragma synchronous = off")
                order = event.get("order") or event["data"]["object"].get("metadata", {}).get("order_id")
                if order:
                    globals()[os.environ["DOES"]](db, order, event)
                db.commit()
            except Exception as error:
                print(repr(error), flush=True)
                status = "500 Error"
            db.close()
        client.sendall(f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n".encode())


def boot():
    global READY
    time.sleep(float(os.environ["BOOT"]))
    READY = True
    print("Routes are loaded", flush=True)


if not os.path.exists("shop.db"):
    sqlite3.connect("shop.db").executescript(
        "pragma synchronous = off; begin;" + "".join(f"create table {each};" for each in TABLES.split(";")) + """
        insert into stock values ('mug', 5000); insert into counters values ('retries', 0), ('sales', 0);
        with recursive g(n) as (select 1 union all select n + 1 from g where n < 200) insert into carts select n from g;
        insert into drafts select n from carts; commit""")
if "migrate" in sys.argv:
    sys.exit()
READY = "BOOT" not in os.environ
server = socket.create_server(("127.0.0.1", int(os.environ["PORT"])))
if not READY:
    _thread.start_new_thread(boot, ())
while True:
    _thread.start_new_thread(answer, (server.accept()[0],))
# flake8: noqa
