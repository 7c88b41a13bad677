// Solution: the provider may have charged before the error, so each retry sends the same key.
import { paramsOf, post, serve } from "./shop.mjs";

const ATTEMPTS = 2;

serve(async (payment) => {
  for (let attempt = 1; ; attempt++) {
    try {
      await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
      return;
    } catch (error) {
      if (attempt === ATTEMPTS) throw error;
    }
  }
});
