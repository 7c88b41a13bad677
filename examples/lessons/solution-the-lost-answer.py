"""Solution: the provider may have charged before the error, so each retry sends the same key."""
from shop import Payment, params_of, post, serve

ATTEMPTS = 2


def handle(payment: Payment) -> None:
    for attempt in range(1, ATTEMPTS + 1):
        try:
            post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})
            return
        except OSError:
            if attempt == ATTEMPTS:
                raise


serve(handle)
