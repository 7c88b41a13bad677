"""Exercise: charge each payment once. The handler retries after an error, and some customers pay twice.

Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
Run `ackboard try trial.json`, and change this file until the trial passes.
"""
from shop import Payment, params_of, post, serve

ATTEMPTS = 2


def handle(payment: Payment) -> None:
    for attempt in range(1, ATTEMPTS + 1):
        try:
            post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}-{attempt}"})
            return
        except OSError:
            if attempt == ATTEMPTS:
                raise


serve(handle)
