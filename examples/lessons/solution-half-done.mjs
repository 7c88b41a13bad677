// Solution: both halves are idempotent, and every delivery runs both. A known charge does not prove a transfer.
import { paramsOf, post, serve } from "./shop.mjs";

serve(async (payment) => {
  await post("/v1/charges", paramsOf(payment), { "Idempotency-Key": `payment-${payment.id}` });
  const transfer = { ...paramsOf(payment), destination: "acct_seller" };
  await post("/v1/transfers", transfer, { "Idempotency-Key": `transfer-${payment.id}` });
});
