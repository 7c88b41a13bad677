// Solution: the endpoint acknowledges after the charge, so a crash or an error causes a redelivery.
import { paramsOf, post, serve } from "./shop.mjs";

/** @param {import("./shop.mjs").Payment} payment */
async function charge(payment) {
  await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
}

serve(async (payment) => {
  await charge(payment);
});
