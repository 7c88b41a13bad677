"""The receiver that django-plans expects from a project. It sends an idempotency key for each order."""
import os

import requests
from django.dispatch import receiver
from plans.signals import account_automatic_renewal


@receiver(account_automatic_renewal)
def renew(sender, user, **_options):
    order = user.userplan.recurring.create_renew_order()
    charge = {"amount": int(order.total() * 100), "currency": "usd", "customer": user.userplan.recurring.token}
    response = requests.post(os.environ["PAYMENTS_URL"] + "/v1/charges", data=charge, timeout=30,
                             headers={"Idempotency-Key": f"order-{order.pk}"})
    if response.ok:
        order.complete_order()
