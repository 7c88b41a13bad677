import os

from django.urls import include, path

urlpatterns = [path("plan/", include("plans.urls"))]
if not os.getenv("RENEW"):
    urlpatterns.append(path("payments/", include("payments.urls")))
