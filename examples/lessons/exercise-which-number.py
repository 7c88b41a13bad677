"""Exercise: charge each payment once. The handler sends an idempotency key, but some customers pay twice.

Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999}
Run `ackboard try trial.json`, and change this file until the trial passes.
"""
from shop import Payment, params_of, post, serve


def handle(payment: Payment) -> None:
    post("/v1/charges", params_of(payment), headers={"Idempotency-Key": payment.event_id})


serve(handle)
