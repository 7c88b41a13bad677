// Solution: the provider recognizes a repeat by its idempotency key, whatever this process remembers.
import { paramsOf, post, serve } from "./shop.mjs";

serve(async (payment) => {
  await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
});
