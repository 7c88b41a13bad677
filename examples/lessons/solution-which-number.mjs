// Solution: the key names the payment. Two events for one payment have different event IDs.
import { paramsOf, post, serve } from "./shop.mjs";

serve(async (payment) => {
  await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
});
