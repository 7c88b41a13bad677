"""Exercise: charge each payment once. The handler remembers what it has charged, but some customers pay twice.

Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
Run `ackboard try trial.json`, and change this file until the trial passes.
"""
from shop import Payment, params_of, post, serve

charged: set[str] = set()


def handle(payment: Payment) -> None:
    if payment.id not in charged:
        post("/v1/charges", params_of(payment), headers={})
        charged.add(payment.id)


serve(handle)
