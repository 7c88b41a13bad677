from common_settings import *  # noqa: F401, F403
from common_settings import DJANGO_APPS

INSTALLED_APPS = [*DJANGO_APPS, "djstripe"]
MIGRATION_MODULES = dict.fromkeys(["djstripe", "auth", "contenttypes", "sites"])  # the migrations take minutes
STRIPE_TEST_SECRET_KEY = "sk_test_" + "a" * 30
DJSTRIPE_FOREIGN_KEY_TO_FIELD = "id"
