"""The model's services: a store, a server for leases, the provider, a mail server, and the memory of two processes."""
from .consumer.handler import Failure

UNREAD_TABLES = ("audit", "attempts")  # No step reads them, so the model keeps only their locks.
BLIND_WRITES = ("put", "add", "append")
WHOLE_FILE = ("file",)
RANDOM = "-random"


class Blocked(Exception):
    """The request waits for a lock."""


def apply_write(cells, operation, table, key, value):
    if table in UNREAD_TABLES:
        return
    if operation == "append":
        key, value = (key, value), 1
    cell = "row", table, key
    cells[cell] = cells.get(cell, 0) + value if operation in ("add", "append") else value


class World:
    """Changes `cells` on behalf of one process. A cell's key is a tuple that starts with the kind of the cell."""

    def __init__(self, product, cells, me):
        self.product, self.cells, self.me = product, cells, me

    def serve(self, request):
        return getattr(self, request[0])(*request[1:])

    def forget(self, *kinds):
        for cell in [cell for cell in self.cells if cell[0] in kinds and cell[1] == self.me]:
            del self.cells[cell]

    def end_transaction(self):
        self.forget("transaction", "lock", "watch")

    def end_delivery(self):
        self.forget("outage")
        for cell, value in self.cells.items():
            if cell[0] == "lease" and value[0] == self.me:
                self.cells[cell] = None, value[1]

    def crash(self):
        self.end_transaction()
        self.end_delivery()
        self.forget("mutex", "memory")

    def is_in_transaction(self):
        return ("transaction", self.me) in self.cells

    def is_remote(self, request):
        """Whether the request leaves the process, so that it can fail."""
        if request[0] != "store" or self.product == "postgres":
            return request[0] != "process"
        if self.product == "sqlite":
            return request[1] == "commit" or not self.is_in_transaction()
        return request[1] != "begin" and not (self.is_in_transaction() and request[1] in BLIND_WRITES)

    def lock(self, name):
        if ("lock", 1 - self.me, name) in self.cells:
            raise Blocked()
        if self.is_in_transaction():
            self.cells["lock", self.me, name] = True

    def read(self, table, key):
        cell = "row", table, key
        view = {cell: self.cells[cell]} if cell in self.cells else {}
        if self.product != "redis":
            for write in self.cells.get(("transaction", self.me), ()):
                apply_write(view, *write)
        return view.get(cell)

    def publish(self, write):
        apply_write(self.cells, *write)
        for watcher in (0, 1):
            if ("watch", watcher, write[1:3]) in self.cells:
                self.cells["watch", watcher, "changed"] = True

    def write(self, operation, table, key, value):
        if self.product == "postgres" and operation != "append":
            self.lock((table, key))
        if self.is_in_transaction() and (self.product != "redis" or operation in BLIND_WRITES):
            self.cells["transaction", self.me] += ((operation, table, key, value),)
        else:
            self.publish((operation, table, key, value))

    def commit(self):
        writes, has_changed = self.cells.get(("transaction", self.me), ()), ("watch", self.me, "changed") in self.cells
        self.end_transaction()
        if writes and has_changed:
            raise Failure("store")
        for write in writes:
            self.publish(write)

    def get(self, table, key, locks):
        value = self.read(table, key)
        if locks and self.product == "postgres" and value is not None:
            self.lock((table, key))
        if locks and self.product == "redis" and self.is_in_transaction():
            self.cells["watch", self.me, (table, key)] = True
        return value

    def store(self, operation, table=None, key=None, value=None):
        """PostgreSQL runs at READ COMMITTED. SQLite has one writer at a time."""
        if operation == "get":
            return self.get(table, key, value)
        if operation in ("commit", "rollback"):
            return self.commit() if operation == "commit" else self.end_transaction()
        if operation == "begin":
            self.cells["transaction", self.me] = ()
        if self.product == "sqlite":
            self.lock(WHOLE_FILE)
        if operation == "lock":
            self.lock((table, key))
        if operation in ("begin", "lock"):
            return None
        if operation == "insert" and self.read(table, key) is not None:
            return False
        if operation == "change" and self.read(table, key) in (None, value):
            return False
        self.write(operation, table, key, value)
        return True

    def leases(self, operation, key, expires=False):
        """A lease is its holder, and whether it expires."""
        lease = self.cells.get(("lease", key))
        if operation == "take":
            self.cells.setdefault(("lease", key), (self.me, expires))
            return lease is None
        if lease and operation == "expire":
            self.cells["lease", key] = lease[0], True
        elif lease and lease[0] == self.me:
            del self.cells["lease", key]
        return None

    def provider(self, path, key, *parameters):
        if ("outage", self.me) in self.cells:
            raise Failure("unavailable")
        if path == "charges" and ("declines", parameters[0]) in self.cells:
            raise Failure("declined")
        if ("key", key) in self.cells:
            if self.cells["key", key] != parameters:
                raise Failure("invalid")
            return
        if key and RANDOM not in key:
            self.cells["key", key] = parameters
        apply_write(self.cells, "add", path, parameters, 1)

    def mail(self, _, *mail):
        """A repeat that a fault has excused is not counted."""
        if not self.cells.pop(("excused", mail), False):
            apply_write(self.cells, "add", "mail", mail, 1)

    def process(self, operation, key=None):
        if operation == "lock":
            if ("mutex", self.me, key) in self.cells:
                raise Blocked()
            self.cells["mutex", self.me, key] = True
        elif operation == "unlock":
            del self.cells["mutex", self.me, key]
        elif operation == "remember":
            is_new = ("memory", self.me, key) not in self.cells
            self.cells["memory", self.me, key] = True
            return is_new
        return {"random": RANDOM, "date": self.cells.get(("date",), "-today")}.get(operation)
