"""The stores. Each maps a table and a key to a value. After an OSError, the caller closes the connection."""
from .wire import connect, variable

FIRST_DAY = "2040-01-01"


class Sql:
    """A subclass has `run`, which returns the first value of the result, or None."""

    def __init__(self, tables):
        self.tables = tables

    def on(self, table, statement):
        return self.run(statement.format(**self.tables[table]))

    def begin(self):
        self.run(self.BEGIN)

    def commit(self):
        self.run("commit")

    def rollback(self):
        self.run("rollback")

    def get(self, table, key, locks):
        return self.on(table, f"select {{value}} from {{name}} where {{key}} = {key!r}" + self.ROW_LOCK * locks)

    def write(self, table, key, expression, rest=""):
        return self.on(table, f"insert into {{name}} ({{key}}, {{value}}) values ({key!r}, {expression}){rest}")

    def append(self, table, key, value):
        self.write(table, key, repr(value))

    def insert(self, table, key, value):
        return bool(self.write(table, key, repr(value), " on conflict do nothing returning 1"))

    def upsert(self, table, key, first, later):
        self.write(table, key, first, " on conflict ({key}) do update set {value} = " + later)

    def put(self, table, key, value):
        self.upsert(table, key, repr(value), repr(value))

    def add(self, table, key, amount):
        if self.tables[table]["type"] == "date":
            self.upsert(table, key, *(self.ADD_DAYS % (day, amount) for day in (repr(FIRST_DAY), "{name}.{value}")))
        else:
            self.upsert(table, key, amount, f"{{name}}.{{value}} + {amount}")

    def change(self, table, key, value):
        return bool(self.on(table, f"update {{name}} set {{value}} = {value!r} "
                                   f"where {{key}} = {key!r} and {{value}} <> {value!r} returning 1"))


class Postgres(Sql):
    BEGIN, ROW_LOCK, ADD_DAYS = "begin", " for update", "%s::date + %d"

    def __init__(self, tables):
        super().__init__(tables)
        url = variable("DATABASE_URL")
        self.stream = connect(url)
        self.close = self.stream.close
        self.exchange(b"", f"\0\3\0\0user\0postgres\0database\0{url.split('?')[0].rsplit('/', 1)[1]}\0")

    def exchange(self, kind, text):
        self.stream.send(kind + (len(text) + 5).to_bytes(4, "big") + text.encode() + b"\0")
        value = None
        while kind != b"Z":
            kind = self.stream.read(1)
            body = self.stream.read(self.stream.number(4) - 4)
            if kind == b"E":
                raise OSError(body.replace(b"\0", b" ").decode())
            if kind == b"D":
                value = body[6:].decode()
        return value

    def run(self, statement):
        return self.exchange(b"Q", statement)

    def lock(self, _, key):
        self.run(f"select pg_advisory_xact_lock(hashtext({key!r}))")


class Sqlite(Sql):
    BEGIN, ROW_LOCK, ADD_DAYS = "begin immediate", "", "date(%s, '+%d days')"

    def __init__(self, tables):
        import _sqlite3
        super().__init__(tables)
        self.database = _sqlite3.connect("shop.db", timeout=5, isolation_level=None, check_same_thread=False)
        self.close = self.database.close
        self.run("pragma synchronous = off")

    def run(self, statement):
        try:
            rows = self.database.execute(statement).fetchall()
        except self.database.OperationalError as error:
            raise OSError(error) from error
        return rows[0][0] if rows else None


class RedisConnection:
    def __init__(self, tables):
        self.tables = tables
        self.stream = connect(variable("REDIS_URL"))
        self.close = self.stream.close

    def reply(self):
        line = self.stream.line()
        kind, rest = line[0], line[1:]
        if kind == "-":
            raise OSError(rest)
        if kind in "+:":
            return rest
        if rest == "-1":
            return None
        return self.stream.line() if kind == "$" else [self.reply() for _ in range(int(rest))]

    def run(self, *commands):
        """Sends a pipeline, and returns its last reply."""
        self.stream.send("".join(f"*{len(words)}\r\n" + "".join(f"${len(str(word))}\r\n{word}\r\n" for word in words)
                                 for words in commands).encode())
        return [self.reply() for _ in commands][-1]


class Redis(RedisConnection):
    """A transaction queues the writes that have no result for MULTI. A locking read is a WATCH."""
    queued = None

    def name(self, table, key):
        return f"{self.tables[table]['name']}:{key}"

    def begin(self):
        self.queued = []

    def commit(self):
        queued, self.queued = self.queued, None
        if not queued:
            self.rollback()
        elif self.run(["MULTI"], *queued, ["EXEC"]) is None:
            raise OSError("a watched key has changed")

    def rollback(self):
        self.queued = None
        self.run(["UNWATCH"])

    def get(self, table, key, locks):
        if locks and self.queued is not None:
            self.run(["WATCH", self.name(table, key)])
        return self.run(["GET", self.name(table, key)])

    def insert(self, table, key, value):
        return bool(self.run(["SET", self.name(table, key), value, "NX"]))

    def write(self, *words):
        if self.queued is None:
            self.run(words)
        else:
            self.queued.append(words)

    def put(self, table, key, value):
        self.write("SET", self.name(table, key), value)

    def add(self, table, key, amount):
        self.write("INCRBY", self.name(table, key), amount)

    def append(self, table, key, value):
        self.write("RPUSH", self.name(table, key), value)


class Leases(RedisConnection):
    LIFETIME_MS = 400
    RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end return 1"

    def take(self, token, key, expires):
        return bool(self.run(["SET", "lock:" + key, token, "NX"] + ["PX", self.LIFETIME_MS] * expires))

    def expire(self, _, key):
        self.run(["PEXPIRE", "lock:" + key, self.LIFETIME_MS])

    def release(self, token, key):
        self.run(["EVAL", self.RELEASE, 1, "lock:" + key, token])


STORES = {"postgres": Postgres, "sqlite": Sqlite, "redis": Redis}
