"""Exercise: charge the customer and pay the seller, once each. Some sellers never get their money.

Run `ackboard try trial.json`, and change this file until the trial passes.
"""
from shop import Payment, params_of, post, serve


def handle(payment: Payment) -> None:
    charge = post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})
    if charge.is_replay:
        return  # a duplicate
    post("/v1/transfers", {**params_of(payment), "destination": "acct_seller"},
         headers={"Idempotency-Key": f"transfer-{payment.id}"})


serve(handle)
