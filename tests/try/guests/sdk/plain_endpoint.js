// Endpoints for other senders and providers than Stripe: plain_endpoint.js DESIGN.
const { createHmac } = require("node:crypto");
const http = require("node:http");

async function post(path, headers, order) {
  const response = await fetch(process.env.PAYMENTS_URL + path, { method: "POST", headers, body: JSON.stringify({ order }) });
  if (!response.ok) throw new Error(`status ${response.status}`);
}

const secret = process.env.WEBHOOK_SECRET;
const hmac = (text, encoding) => createHmac("sha256", secret).update(text).digest(encoding);
const charge = (order) => post("/v1/charges", { "Idempotency-Key": order }, order);

// Each returns false to reject the request.
const designs = {
  standard: (order, headers, body) => new (require("standardwebhooks").Webhook)(secret).verify(body, headers) && charge(order),
  shopify: (order, headers, body) => headers["x-shopify-hmac-sha256"] === hmac(body, "base64") && charge(order),
  timestamped: (order, headers, body) => headers["x-signature"] === "v0=" + hmac(`v0:${headers["x-time"]}:${body}`, "hex") && charge(order),
  token: (order, headers) => headers.authorization === `Bearer ${secret}` && charge(order),
  paypal: async (order) => {
    await post("/v1/oauth2/token", {});
    await post("/v2/checkout/orders", { "PayPal-Request-Id": order }, order);
  },
  paypal_with_stripes_header: (order) => post("/v2/checkout/orders", { "Idempotency-Key": order }, order),
  checkout_com: (order) => post("/payments", { "Cko-Idempotency-Key": order }, order),
  early_hints: (order, headers, body, response) => {
    response.writeEarlyHints({ link: "</a.css>; rel=preload" });
    response.setHeader("Content-Security-Policy", "a".repeat(9000));
    return charge(order);
  },
};

http
  .createServer(async (request, response) => {
    try {
      const body = Buffer.concat(await request.toArray()).toString();
      const result = await designs[process.argv[2]](JSON.parse(body).data.object.metadata.order_id, request.headers, body, response);
      response.writeHead(result === false ? 401 : 200).end();
    } catch (error) {
      console.error(error);
      response.writeHead(500).end();
    }
  })
  .listen(Number(process.env.PORT), "127.0.0.1");
