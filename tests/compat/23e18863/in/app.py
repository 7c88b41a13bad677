"""app.py serve | due ID | bill. $DOES selects the endpoint's handler, and SAFE=no breaks it or the billing run."""
import _thread, json, os, socket, sqlite3, sys, time

SAFE = os.environ.get("SAFE") != "no"


def opened():
    db = sqlite3.connect("shop_test.db", timeout=10)
    db.execute("pragma synchronous = off")
    return db


def due(db, order):
    db.execute("insert into loans (id) values (?)", [order])
    db.execute("insert into plans values (?, date('now', '+100 days'))", [order])
    db.commit()


def bill(db):
    """$CLAIM is the length of a claim in seconds."""
    for (loan,) in db.execute("select id from loans where state = 'due'").fetchall():
        if "CLAIM" in os.environ:
            now = int(time.time())
            with db:
                if not db.execute("update loans set locked_until = ? where id = ? and locked_until < ?",
                                  [now + int(os.environ["CLAIM"]), loan, now]).rowcount:
                    continue
        if not SAFE:
            with db:
                db.execute("insert into ledger values (?, 500)", [loan])
        with db:
            if db.execute("update loans set state = 'billed' where id = ? and state = 'due'", [loan]).rowcount and SAFE:
                db.execute("insert into ledger values (?, 500)", [loan])


def is_new(db, key):
    return db.execute("insert or ignore into processed values (?)", [key]).rowcount


def advance(db, order, state, rank):
    db.execute("insert into orders values (?1, ?2, ?3) on conflict do update set state = ?2, rank = ?3"
               + " where rank < ?3" * SAFE, [order, state, rank])


def parcels(db, line, headers, event):
    if line.startswith("GET /arrived/"):
        return advance(db, line.split()[1][9:], "arrived", 3)
    if line.startswith("PUT /carrier "):
        assert headers["x-carrier"] == "snail" and event["town"] == "Tromsø"
        return advance(db, event["order"], "shipped", 2)
    advance(db, event["order"], "packed", 1)


def shopify(db, line, headers, event):
    advance(db, str(event["id"]), event["financial_status"], 1 + (headers["x-shopify-topic"] == "orders/paid"))


def refunds(db, line, headers, event):
    charge = event["data"]["object"]
    if event["type"] == "charge.refunded" and is_new(db, event["id"]):
        db.execute("insert into refunds values (?1, ?2) on conflict do update set amount = "
                   + ("max(amount, ?2)" if SAFE else "amount + ?2"), [charge["metadata"]["order_id"], charge["amount_refunded"]])


def versions(db, line, headers, event):
    invoice = event["data"]["object"]
    with open("seen.json", "w") as file:
        json.dump({"date": event["api_version"][:10], "subscription": "subscription" in invoice, "parent": "parent" in invoice}, file)
    is_new(db, event["id"])


def periods(db, line, headers, event):
    if is_new(db, event["order"]):
        db.execute("insert into permits values (?, datetime('now', ?), ?)",
                   [event["order"], "+30 days" if SAFE else "+60 days", json.dumps({"zone": "north" if SAFE else "south"})])
        db.execute("update plans set ends = date(ends, ?) where id = ?", ["+14 days" if SAFE else "+28 days", event["order"]])


def announces(db, line, headers, event):
    import urllib.error, urllib.request
    if is_new(db, event["order"]) or not SAFE:
        try:
            urllib.request.urlopen(urllib.request.Request("http://chat.example/posts", json.dumps(event).encode(),
                                                          {"Content-Type": "application/json"}))
        except urllib.error.HTTPError as error:
            with open("seen.json", "w") as file:
                json.dump({"status": error.code, "body": json.load(error)}, file)
            raise


def answer(client):
    with client, client.makefile("rb") as stream:
        first, headers, status = stream.readline().decode(), {}, "200 OK"
        while line := stream.readline().decode().strip():
            headers[line.partition(":")[0].lower()] = line.partition(":")[2].strip()
        if not first:
            return
        db = opened()
        try:
            globals()[os.environ["DOES"]](db, first, headers, json.loads(stream.read(int(headers.get("content-length", 0))) or "{}"))
            db.commit()
        except Exception as error:
            print(repr(error), flush=True)
            status = "500 Error"
        db.close()
        client.sendall(f"HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n".encode())


if not os.path.exists("shop_test.db"):
    opened().executescript("""begin; create table processed (id text primary key); create table ledger (id text, amount int);
        create table loans (id text primary key, state text default 'due', locked_until int default 0);
        create table orders (id text primary key, state text, rank int); create table refunds (id text primary key, amount int);
        create table permits (id text, ends text, terms text); create table plans (id text, ends text); commit""")
if __name__ == "__main__":
    if sys.argv[1] == "serve":
        server = socket.create_server(("127.0.0.1", int(os.environ["PORT"])))
        while True:
            _thread.start_new_thread(answer, (server.accept()[0],))
    globals()[sys.argv[1]](opened(), *sys.argv[2:])
# flake8: noqa
