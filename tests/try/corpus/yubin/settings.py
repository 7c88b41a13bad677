import os

from common_settings import *  # noqa: F401, F403
from common_settings import DJANGO_APPS

INSTALLED_APPS = [*DJANGO_APPS, "django_yubin"]
EMAIL_BACKEND = "django_yubin.backends.QueuedEmailBackend"
MAILER_USE_BACKEND = "django.core.mail.backends.smtp.EmailBackend"
CELERY_BROKER_URL = os.getenv("REDIS_URL")
