// Endpoints that use Stripe's Node SDK: stripe_endpoint.js DESIGN [https|fetch].
const assert = require("node:assert/strict");
const fs = require("node:fs");
const http = require("node:http");
const Stripe = require("stripe");

function pointedAtMock() {
  const mock = new URL(process.env.PAYMENTS_URL);
  const stripe = new Stripe("sk_test_ackboard", { protocol: "http", host: mock.hostname, port: mock.port, telemetry: false });
  return stripe;
}

// Works only if `--provider stripe` redirects it: the address is this endpoint's own port, which has no TLS.
function pointedElsewhere(client) {
  const httpClient = client === "fetch" ? Stripe.createFetchHttpClient() : undefined;
  return new Stripe(process.env.STRIPE_SECRET_KEY, { host: "127.0.0.1", port: process.env.PORT, telemetry: false, httpClient });
}

const stripe = process.argv[3] ? pointedElsewhere(process.argv[3]) : pointedAtMock();
const payment = (object) => ({ amount: 999, currency: "usd", metadata: { order: object.metadata.order_id } });
const confirmed = (object) => ({ ...payment(object), payment_method: "pm_card_visa", confirm: true });

async function checkPayments(object) {
  const intent = await stripe.paymentIntents.create({ ...payment(object), capture_method: "manual", payment_method_types: ["card"] });
  assert.deepEqual([intent.amount, intent.status, intent.payment_method_types], [999, "requires_payment_method", ["card"]]);
  const unexpectedState = { type: "StripeInvalidRequestError", code: "payment_intent_unexpected_state" };
  await assert.rejects(stripe.paymentIntents.capture(intent.id), unexpectedState);
  const held = await stripe.paymentIntents.confirm(intent.id, { payment_method: "pm_card_visa" });
  assert.deepEqual([held.id, held.status], [intent.id, "requires_capture"]);
  const paid = await stripe.paymentIntents.capture(intent.id, { expand: ["latest_charge"] });
  assert.deepEqual([paid.status, paid.amount_received, paid.latest_charge.captured], ["succeeded", 999, true]);
  await assert.rejects(stripe.paymentIntents.capture(intent.id), unexpectedState);
  await stripe.refunds.create({ payment_intent: intent.id });
  await assert.rejects(stripe.refunds.create({ payment_intent: intent.id }), { code: "charge_already_refunded" });
  const declined = { ...confirmed(object), payment_method: "pm_card_chargeDeclined" };
  await assert.rejects(stripe.paymentIntents.create(declined), { type: "StripeCardError", code: "card_declined" });
}

async function checkKeysAndLists(object) {
  const first = await stripe.charges.create({ amount: 5, currency: "usd", customer: "cus_A" }, { idempotencyKey: "k" });
  const again = await stripe.charges.create({ customer: "cus_A", currency: "usd", amount: 5 }, { idempotencyKey: "k" });
  assert.deepEqual([again.id, again.lastResponse.headers["idempotent-replayed"]], [first.id, "true"]);
  await assert.rejects(stripe.charges.create(payment(object), { idempotencyKey: "k" }), { type: "StripeIdempotencyError" });
  for (const amount of [6, 7]) await stripe.charges.create({ amount, currency: "usd", customer: "cus_A" });
  const all = await stripe.charges.list({ customer: "cus_A", limit: 2 }).autoPagingToArray({ limit: 100 });
  assert.deepEqual(all.map((charge) => charge.amount), [7, 6, 5]);
  assert.deepEqual((await stripe.charges.search({ query: "customer:'cus_A'" })).data, []);
  await assert.rejects(stripe.customers.retrieve("cus_unknown"), { statusCode: 404, code: "resource_missing" });
}

async function checkCheckout(session) {
  const subscription = await stripe.subscriptions.retrieve(session.subscription, { expand: ["items.data.price.product", "customer"] });
  assert.deepEqual([subscription.status, subscription.customer.email], ["active", session.customer_details.email]);
  assert.equal(subscription.items.data[0].price.product.name, "Pro");
  assert.equal((await stripe.subscriptions.list({ customer: session.customer })).data[0].id, subscription.id);
  assert.equal((await stripe.invoices.retrieve(session.invoice)).parent.subscription_details.subscription, subscription.id);
  assert.equal((await stripe.checkout.sessions.listLineItems(session.id)).data[0].amount_total, session.amount_total);
  assert.equal((await stripe.accounts.retrieveCurrent()).object, "account");
}

const designs = {
  keyed: (object) => stripe.paymentIntents.create(confirmed(object), { idempotencyKey: object.id }),
  // The SDK adds a random key, which covers only its own retries.
  unkeyed: (object) => stripe.paymentIntents.create(confirmed(object)),
  swallow: (object) => designs.keyed(object).catch(console.error),
  search_first: async (object) => {
    const found = await stripe.paymentIntents.search({ query: `metadata['order']:'${object.metadata.order_id}'` });
    if (found.data.length === 0) await designs.unkeyed(object);
  },
  capture: (intent) =>
    stripe.paymentIntents.capture(intent.id).catch((error) => assert.equal(error.code, "payment_intent_unexpected_state")),
  probe: async (session) => {
    await checkCheckout(session);
    await checkPayments(session);
    await checkKeysAndLists(session);
    fs.writeFileSync(process.env.PROBE_PASSED, "");
  },
};

http
  .createServer(async (request, response) => {
    try {
      const body = Buffer.concat(await request.toArray());
      const event = stripe.webhooks.constructEvent(body, request.headers["stripe-signature"], process.env.WEBHOOK_SECRET);
      if (!event.type.endsWith(".processing")) await designs[process.argv[2]](event.data.object);
      response.writeHead(200).end();
    } catch (error) {
      console.error(error);
      response.writeHead(500).end();
    }
  })
  .listen(Number(process.env.PORT), "127.0.0.1");
