"""Charges with an idempotency key. Other examples import `charge`.

    ackboard try --webhook /webhook --jobs 1 -- python3 keyed_charge.py
"""
from shop import Payment, Response, params_of, post, serve


def charge(payment: Payment) -> Response:
    # Every retry sends the same key.
    key = f"payment-{payment.id}"
    return post(
        "/v1/charges", params_of(payment),
        headers={"Idempotency-Key": key})


if __name__ == "__main__":
    serve(charge)
