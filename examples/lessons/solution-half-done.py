"""Solution: both halves are idempotent, and every delivery runs both. A known charge does not prove a transfer."""
from shop import Payment, params_of, post, serve


def handle(payment: Payment) -> None:
    post("/v1/charges", params_of(payment), headers={"Idempotency-Key": f"payment-{payment.id}"})
    post("/v1/transfers", {**params_of(payment), "destination": "acct_seller"},
         headers={"Idempotency-Key": f"transfer-{payment.id}"})


serve(handle)
