"""The Django settings that each project shares. Every trial runs in a project's folder, with this one on PYTHONPATH."""
import os

SECRET_KEY = "test"
ALLOWED_HOSTS = ["*"]
ROOT_URLCONF = "urls"
USE_TZ, TIME_ZONE, SITE_ID = True, "UTC", 1
DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}}
EMAIL_HOST, EMAIL_PORT = os.getenv("EMAIL_HOST", "127.0.0.1"), int(os.getenv("EMAIL_PORT", 0))
DEFAULT_FROM_EMAIL = "shop@example.com"
TEMPLATES = [{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}]
LOGGING = {"version": 1, "disable_existing_loggers": False, "handlers": {"console": {"class": "logging.StreamHandler"}},
           "root": {"handlers": ["console"], "level": "WARNING"}}
DJANGO_APPS = ["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sites"]
