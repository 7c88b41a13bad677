import os

from common_settings import *  # noqa: F401, F403
from common_settings import DJANGO_APPS

INSTALLED_APPS = [*DJANGO_APPS, "rest_framework", "drf_stripe"]
DRF_STRIPE = {"STRIPE_API_SECRET": "sk_test_x", "STRIPE_WEBHOOK_SECRET": os.getenv("STRIPE_WEBHOOK_SECRET")}
