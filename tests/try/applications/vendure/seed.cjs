// Creates the tables, a product, the Stripe payment method, and the order that order.sql copies.
"use strict";
const vendure = require("@vendure/core");
const config = require("./config.cjs");

async function seed() {
  const app = await vendure.bootstrap({ ...config, dbConnectionOptions: { ...config.dbConnectionOptions, synchronize: true } });
  const keys = [{ name: "apiKey", value: "sk_test_ackboard" }, { name: "webhookSecret", value: "whsec_ackboard" }];
  await app.get(vendure.Populator).populateInitialData({
    defaultLanguage: "en",
    defaultZone: "Americas",
    countries: [{ name: "United States", code: "US", zone: "Americas" }],
    taxRates: [{ name: "None", percentage: 0 }],
    shippingMethods: [],
    paymentMethods: [{ name: "Stripe", handler: { code: "stripe", arguments: keys } }],
  });
  const context = await app.get(vendure.RequestContextService).create({ apiType: "admin" });
  const translations = [{ languageCode: "en", name: "Shirt", slug: "shirt", description: "" }];
  const product = await app.get(vendure.ProductService).create(context, { translations });
  const [variant] = await app.get(vendure.ProductVariantService)
    .create(context, [{ productId: product.id, sku: "shirt", price: 999, stockOnHand: 100000, translations }]);
  await app.get(vendure.CustomerService).createOrUpdate(context, { emailAddress: "ann@example.com", firstName: "Ann", lastName: "Lee" });
  const orders = app.get(vendure.OrderService);
  await orders.addItemToOrder(context, (await orders.create(context)).id, variant.id, 1);
  await app.close();
}

seed();
