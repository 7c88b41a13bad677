from common_settings import *  # noqa: F401, F403

INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth", "djstripe"]
MIGRATION_MODULES = dict.fromkeys(["djstripe", "auth", "contenttypes"])  # the migrations take minutes
STRIPE_TEST_SECRET_KEY = "sk_test_" + "a" * 30
DJSTRIPE_FOREIGN_KEY_TO_FIELD = "id"
