from getpaid.abstracts import AbstractOrder, AbstractPayment


class Order(AbstractOrder):
    """A callback never reads its order."""


class Transfer(AbstractPayment):
    """No line of django-getpaid names this table."""
