"""Registers the endpoint. Its account stays missing, so the first payment takes more steps than the others."""
import django

django.setup()
from djstripe.models import WebhookEndpoint  # noqa: E402

WebhookEndpoint.objects.create(id="we_1", djstripe_uuid="11111111-1111-4111-8111-111111111111", secret="whsec_test",
                               livemode=False, enabled_events=["*"])
