// Charges through Stripe's SDK (npm install stripe), with a key that names the payment.
//
//   ackboard try --webhook /webhook --jobs 1 --provider stripe -- node stripe_charge.mjs
// @ts-expect-error The type checker runs without this package.
import Stripe from "stripe";
import { serve } from "./shop.mjs";

const stripe = new Stripe(process.env.STRIPE_SECRET_KEY);

serve(async (payment) => {
  const params = {
    amount: payment.amount,
    currency: "usd",
    payment_method: "pm_card_visa",
    confirm: true,
    metadata: { order_id: payment.id },
  };
  // from the payload, not the message ID
  const key = `payment-${payment.id}`;
  await stripe.paymentIntents.create(params, {
    idempotencyKey: key,
    timeout: 2000, // ms
    maxNetworkRetries: 1,
  });
  // Pause 2 s between requests, and let the
  // queue deliver up to 10 times.
});
