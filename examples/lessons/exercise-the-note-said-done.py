"""Exercise: charge every payment. The endpoint responds quickly, but some customers never pay.

Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
Run `ackboard try trial.json`, and change this file until the trial passes.
"""
import threading

from shop import Payment, params_of, post, serve


def charge(payment: Payment) -> None:
    post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})


def handle(payment: Payment) -> None:
    threading.Thread(target=charge, args=[payment]).start()


serve(handle)
