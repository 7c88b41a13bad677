import sys

import capp  # noqa: F401
import django

django.setup()
from post_office import mail  # noqa: E402

for line in sys.stdin:
    payment = line.strip()
    mail.send(f"{payment}@example.com", subject=f"Receipt {payment}", message="Thanks")
    print(payment, flush=True)
