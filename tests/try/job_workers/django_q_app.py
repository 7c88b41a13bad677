"""django-q2 on its ORM broker. `add` adds a task for each line of its input; other arguments are Django's commands."""
import os
import sys

import django
from django.conf import settings
from django.core.management import execute_from_command_line

settings.configure(
    SECRET_KEY="test", USE_TZ=True, INSTALLED_APPS=["django_q"],
    DATABASES={"default": {"ENGINE": "django.db.backends.postgresql", "NAME": os.environ["PGDATABASE"]}},
    Q_CLUSTER={"orm": "default", "workers": 1, "timeout": 30})  # a task comes back after 60 s
django.setup()
if sys.argv[1] == "add":
    from django_q.tasks import async_task
    for line in sys.stdin:
        async_task("credit.credit", line.strip())
        print(line.strip())
else:
    execute_from_command_line()
