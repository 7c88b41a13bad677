import datetime
import os

from common_settings import *  # noqa: F401, F403
from common_settings import DJANGO_APPS

INSTALLED_APPS = [*DJANGO_APPS, "ordered_model", "sequences.apps.SequencesConfig", "plans",
                  *(["renewal"] if os.getenv("RENEW") else ["payments", "plans_payments"])]
PLANS_CURRENCY = "USD"
PLANS_AUTORENEW_SCHEDULE = [datetime.timedelta(days=3), datetime.timedelta(days=1)]
PLANS_TAXATION_POLICY = "flat.Flat"
PLANS_INVOICE_ISSUER = {"issuer_name": "Shop", "issuer_street": "Road 1", "issuer_zipcode": "1", "issuer_city": "Town",
                        "issuer_country": "US", "issuer_tax_number": "1"}
PAYMENT_HOST = "127.0.0.1"
PAYMENT_MODEL = "plans_payments.Payment"
PAYMENT_VARIANTS = {"stripe": ("payments.stripe.StripeProviderV3",
                               {"api_key": "sk_test_x", "endpoint_secret": os.getenv("STRIPE_WEBHOOK_SECRET")})}
