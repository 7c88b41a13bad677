import sys

import capp  # noqa: F401
import django
from django.core.mail import send_mail
from django.db import transaction

django.setup()
with transaction.atomic():
    send_mail(f"Receipt {sys.argv[1]}", "Thanks", None, [f"{sys.argv[1]}@example.com"])
