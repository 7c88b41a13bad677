"use strict";
const { StripePlugin } = require("@vendure/payments-plugin/package/stripe");

module.exports = {
  apiOptions: { hostname: "127.0.0.1", port: Number(process.env.PORT) },
  // The default, bcrypt, needs a native build. No user logs in.
  authOptions: { passwordHashingStrategy: { hash: async () => "", check: async () => false } },
  defaultChannelToken: "shop",
  dbConnectionOptions: { type: "postgres", url: process.env.DATABASE_URL },
  plugins: [StripePlugin.init({})],
};
