import os

from common_settings import *  # noqa: F401, F403
from common_settings import DJANGO_APPS

INSTALLED_APPS = [*DJANGO_APPS, "getpaid", "orders"]
MIGRATION_MODULES = {"getpaid": None}  # its migrations need those of the orders
GETPAID_ORDER_MODEL, GETPAID_PAYMENT_MODEL = "orders.Order", "orders.Transfer"
GETPAID_BACKEND_SETTINGS = {"paynow": {"api_key": "test", "signature_key": os.getenv("WEBHOOK_SECRET")}}
