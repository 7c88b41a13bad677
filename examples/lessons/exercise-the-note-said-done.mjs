// Exercise: charge every payment. The endpoint responds quickly, but some customers never pay.
//
// Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
// Run `ackboard try trial.json`, and change this file until the trial passes.
import { paramsOf, post, serve } from "./shop.mjs";

/** @param {import("./shop.mjs").Payment} payment */
async function charge(payment) {
  await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
}

serve(async (payment) => {
  charge(payment).catch(console.error);
});
