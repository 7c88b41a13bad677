"""A Django store that ships through Procrastinate. It is correct unless BUG is key, race or handoff."""
import json
import os
import urllib.request

from django.db import transaction
from django.http import HttpResponse
from django.urls import path

from .models import Credit, Order
from .tasks import ship

BUG = os.environ.get("BUG", "")


def charge(order):
    body = json.dumps({"order": order, "amount": 999}).encode()
    headers = {} if BUG == "key" else {"Idempotency-Key": order}
    urllib.request.urlopen(urllib.request.Request(os.environ["PAYMENTS_URL"] + "/v1/charges", body, headers)).read()


def pay(order):
    if Order.objects.get_or_create(id=order)[0].status == "paid":
        return
    charge(order)
    with transaction.atomic():
        if not Order.objects.filter(id=order, status="new").update(status="paid") and BUG != "race":
            return
        Credit.objects.create(order=order, amount=999)
        if BUG == "handoff":
            transaction.on_commit(lambda: ship.defer(order=order))
        else:
            ship.defer(order=order)


def hook(request):
    pay(json.loads(request.body)["order"])
    return HttpResponse()


urlpatterns = [path("hook", hook)]
