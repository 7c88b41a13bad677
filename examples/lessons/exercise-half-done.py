"""Exercise: charge the customer and pay the seller, once each. Some sellers never get their money.

Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd",
    "/v1/transfers": 1, "/v1/transfers.amount": 999, "/v1/transfers.currency": "usd",
    "/v1/transfers.destination": "acct_seller"}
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
