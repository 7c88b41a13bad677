// Exercise: charge each payment once. The handler retries after an error, and some customers pay twice.
//
// Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
// Run `ackboard try trial.json`, and change this file until the trial passes.
import { paramsOf, post, serve } from "./shop.mjs";

const ATTEMPTS = 2;

serve(async (payment) => {
  for (let attempt = 1; ; attempt++) {
    try {
      await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}-${attempt}` });
      return;
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    }
  }
});
