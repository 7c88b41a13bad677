// A server around stripe-sync-engine: sync.cjs [migrate]
"use strict";
const { createServer } = require("node:http");
const { buffer } = require("node:stream/consumers");
const { StripeSync, runMigrations } = require("@supabase/stripe-sync-engine");

const { DATABASE_URL, PORT, STRIPE_SECRET_KEY, WEBHOOK_SECRET } = process.env;

if (process.argv[2] === "migrate") {
  runMigrations({ databaseUrl: DATABASE_URL, schema: "stripe", logger: console });
} else {
  const sync = new StripeSync({
    poolConfig: { connectionString: DATABASE_URL },
    stripeSecretKey: STRIPE_SECRET_KEY,
    stripeWebhookSecret: WEBHOOK_SECRET,
  });
  createServer(async (request, response) => {
    try {
      await sync.processWebhook(await buffer(request), request.headers["stripe-signature"]);
    } catch (error) {
      console.error(error);
      response.statusCode = 500;
    }
    response.end();
  }).listen(PORT, "127.0.0.1");
}
