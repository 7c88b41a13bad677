import os

from common_settings import *  # noqa: F401, F403

INSTALLED_APPS = ["post_office"]
POST_OFFICE = {"CELERY_ENABLED": True, "MAX_RETRIES": 4}
CELERY_BROKER_URL = os.getenv("REDIS_URL")
