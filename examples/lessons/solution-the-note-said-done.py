"""Solution: the endpoint acknowledges after the charge, so a crash or an error causes a redelivery."""
from shop import Payment, params_of, post, serve


def charge(payment: Payment) -> None:
    post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})


def handle(payment: Payment) -> None:
    charge(payment)


serve(handle)
