"""An endpoint that uses Stripe's Python SDK to charge for an invoice: stripe_endpoint.py keyed|unkeyed [https]."""
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import stripe

stripe.enable_telemetry = False
stripe.api_key = "sk_test_ackboard"
stripe.api_base = os.environ["PAYMENTS_URL"]
if len(sys.argv) > 2:
    # Works only if `--provider stripe` redirects it: this is the endpoint's own port, which has no TLS.
    stripe.api_base = "https://127.0.0.1:" + os.environ["PORT"]


class Webhook(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        event = stripe.Webhook.construct_event(body, self.headers["Stripe-Signature"], os.environ["WEBHOOK_SECRET"])
        invoice = event.data.object
        subscription = stripe.Subscription.retrieve(invoice.subscription, expand=["customer"])
        key = {"idempotency_key": invoice.id} if sys.argv[1] == "keyed" else {}
        charge = stripe.Charge.create(amount=invoice.total, currency="usd", customer=subscription.customer.id, **key)
        assert charge.amount + 1 == 1000 and charge.description is None
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Webhook).serve_forever()
