"""Solution: the provider recognizes a repeat by its idempotency key, whatever this process remembers."""
from shop import Payment, params_of, post, serve


def handle(payment: Payment) -> None:
    post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})


serve(handle)
