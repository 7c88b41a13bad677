from django.urls import include, path

urlpatterns = [path("payments/", include("getpaid.urls"))]
