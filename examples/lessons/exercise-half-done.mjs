// Exercise: charge the customer and pay the seller, once each. Some sellers never get their money.
//
// Effects of one payment: {"/v1/charges": 1, "/v1/charges.amount": 999, "/v1/charges.currency": "usd",
//   "/v1/transfers": 1, "/v1/transfers.amount": 999, "/v1/transfers.currency": "usd",
//   "/v1/transfers.destination": "acct_seller"}
// Run `ackboard try trial.json`, and change this file until the trial passes.
import { paramsOf, post, serve } from "./shop.mjs";

serve(async (payment) => {
  const charge = await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
  if (charge.isReplay) return; // a duplicate
  const transfer = { ...paramsOf(payment), destination: "acct_seller" };
  await post("/v1/transfers", transfer, { "Idempotency-Key": `transfer-${payment.id}` });
});
