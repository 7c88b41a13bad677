import os

DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}}
INSTALLED_APPS = ["procrastinate.contrib.django", "store"]
SECRET_KEY, ROOT_URLCONF, ALLOWED_HOSTS = "test", "store.views", ["*"]
DEFAULT_AUTO_FIELD = "django.db.models.AutoField"
