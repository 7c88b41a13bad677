// A server around better-auth and its Stripe plugin: auth.mjs [migrate]
import { createServer } from "node:http";
import { stripe } from "@better-auth/stripe";
import { betterAuth } from "better-auth";
import { getMigrations } from "better-auth/db/migration";
import { toNodeHandler } from "better-auth/node";
import pg from "pg";
import Stripe from "stripe";

const database = new pg.Pool({ connectionString: process.env.DATABASE_URL });
database.on("error", console.error);
const plugin = stripe({
  stripeClient: new Stripe("sk_test_ackboard", { telemetry: false }),
  stripeWebhookSecret: "whsec_ackboard",
  subscription: { enabled: true, plans: [{ name: "pro", priceId: "price_1Ackboard" }] },
});
const options = { database, baseURL: "http://127.0.0.1", telemetry: { enabled: false }, plugins: [plugin] };

if (process.argv[2] === "migrate") {
  await (await getMigrations(options)).runMigrations();
  await database.end();
} else {
  createServer(toNodeHandler(betterAuth(options))).listen(process.env.PORT, "127.0.0.1");
}
