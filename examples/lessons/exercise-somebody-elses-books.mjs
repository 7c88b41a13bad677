// Exercise: charge each payment once. The handler remembers what it has charged, but some customers pay twice.
//
// Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd"}
// Run `ackboard try trial.json`, and change this file until the trial passes.
import { paramsOf, post, serve } from "./shop.mjs";

const charged = new Set();

serve(async (payment) => {
  if (charged.has(payment.id)) return;
  await post("/v1/charges", paramsOf(payment), {});
  charged.add(payment.id);
});
