// The mock provider's objects, keys, lists and events, without a process.
#include "tests/try/sdk.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/provider_book.hpp"
#include "try/services/provider/stripe_version.hpp"

using namespace ackboard::trial;

namespace {

constexpr JobId kJob = 123'456'789;

// A provider that knows one event or message, and a client of it.
struct Client {
  explicit Client(const std::string& payload = "{}", const std::string& changes = "{}") {
    book.objects.add_given([=] {
      return objects_behind(Fields::parse(fill_template(payload, kJob)), Fields::parse(changes), kJob);
    });
  }

  Fields send(const std::string& method, const std::string& target, const std::string& body = "",
              const std::string& key = "") {
    const std::string filled = fill_template(target, kJob), path = filled.substr(0, filled.find('?'));
    last = book.answer({method, path, fill_template(body, kJob), key,
                        filled.substr(std::min(filled.size(), path.size() + 1)), product});
    return Fields::parse(last.body);
  }
  Fields get(const std::string& target) { return send("GET", target); }
  Fields post(const std::string& target, const std::string& body = "") { return send("POST", target, body); }
  std::string error_of(const std::string& target, const std::string& body = "") {
    const Fields response = post(target, body);
    return std::to_string(last.status) + " " + text_at(field_at(response, "error"), "code");
  }
  std::vector<int> amounts(const std::string& target) {
    std::vector<int> found;
    const Fields page = get(target);
    for (const Fields& each : page.at("data")) found.push_back(each.at("amount"));
    return found;
  }

  ProviderBook book;
  Product product = Product::stripe;
  ProviderAnswer last;
};

Events events_for(const Settings& settings) {
  TrialOptions options;
  options.settings = settings;
  return events_of(options);
}

Fields for_job(const std::string& event) { return Fields::parse(fill_template(event, kJob)); }

TEST_CASE("a Stripe version has only its own fields") {
  const Fields event = stripe_event("invoice.paid", Fields::object(), 123'456'789);
  const auto in_version = [](const Fields& body, const char* version, const char* requested = "") {
    TrialOptions options;
    options.settings["stripe-version"] = version;
    return Fields::parse(in_stripe_version(json_text(body), options, {}, requested));
  };
  const Fields invoice = field_along(event, "data.object");
  CHECK(json_text(in_version(event, "")) == json_text(event));
  CHECK(text_at(in_version(event, "2025-04-30"), "api_version") == "2025-04-30.basil");
  CHECK(in_version(invoice, "2025-02-24.acacia").contains("subscription"));
  CHECK(!in_version(invoice, "2025-02-24.acacia").contains("parent"));
  CHECK(in_version(invoice, "2025-03-31").contains("parent"));
  CHECK(!in_version(invoice, "2025-03-31").contains("subscription"));
  CHECK(!in_version(invoice, "2025-03-31")["lines"]["data"][0].contains("price"));
  CHECK(in_version(invoice, "2025-03-31", "2024-06-20").contains("subscription"));
  const Fields checkout = stripe_event("checkout.session.completed", Fields::object(), 123'456'789);
  CHECK(field_along(in_version(checkout, "2026-02-25"), "data.object.ui_mode") == "hosted");
  CHECK(field_along(in_version(checkout, "2026-03-25"), "data.object.ui_mode") == "hosted_page");
  for (const char* const bad : {"basil", "2025-13-01", "2025-03-31.", "2025-3-31", "2020-08-27"})
    CHECK(!check_stripe_version_option(bad));
}

}  // namespace

TEST_CASE("form values get their types, but metadata stays text") {
  CHECK(request_fields("amount=999&confirm=false&types[0]=card&types[1]=link&expand[]=a&expand[]=b&order=7"
                       "&shipping%5Baddress%5D%5Bcity%5D=New+York&items[0][quantity]=2"
                       "&metadata[amount]=5&metadata[0]=true") ==
        Fields::parse(R"({"amount": 999, "confirm": false, "types": ["card", "link"], "expand": ["a", "b"],
          "order": "7", "shipping": {"address": {"city": "New York"}}, "items": [{"quantity": 2}],
          "metadata": {"amount": "5", "0": "true"}})"));
}

TEST_CASE("an action changes the object itself, and only in a state that allows it") {
  Client client;
  const std::string intent =
      "/v1/payment_intents/" + text_at(client.post("/v1/payment_intents", "amount=5&currency=usd"), "id");
  CHECK(client.post(intent + "/cancel").at("status") == "canceled");
  CHECK(client.get(intent).at("status") == "canceled");
  CHECK(client.error_of(intent + "/confirm") == "400 payment_intent_unexpected_state");
  CHECK_FALSE(client.last.is_new);

  const std::string charge =
      text_at(client.post("/v1/charges", "amount=10&currency=usd&capture=false"), "id");
  CHECK(client.post("/v1/charges/" + charge + "/capture").at("amount_captured") == 10);
  CHECK(client.error_of("/v1/charges/" + charge + "/capture") == "400 charge_already_captured");
  CHECK(client.error_of("/v1/refunds", "amount=4&charge=" + charge) == "200 ");
  CHECK(client.error_of("/v1/refunds", "amount=4&charge=" + charge) == "200 ");
  CHECK(client.error_of("/v1/refunds", "amount=4&charge=" + charge) == "400 ");
  CHECK(client.post("/v1/refunds", "charge=" + charge).at("amount") == 2);
  CHECK(client.error_of("/v1/refunds", "charge=" + charge) == "400 charge_already_refunded");
  const std::string half_of_the_range = "charge=ch_unknown&amount=5000000000000000000";
  CHECK(client.error_of("/v1/refunds", half_of_the_range) == "200 ");
  CHECK(client.error_of("/v1/refunds", half_of_the_range) == "400 ");

  const std::string invoice = "/v1/invoices/" + text_at(client.post("/v1/invoices", "customer=cus_1"), "id");
  CHECK(client.post(invoice + "/finalize").at("status") == "open");
  CHECK(client.post(invoice + "/pay").at("status") == "paid");
  CHECK(client.error_of(invoice + "/pay") == "400 ");

  CHECK(client.error_of("/v1/charges", "currency=usd") == "400 parameter_missing");
  CHECK(client.error_of("/v1/charges", "amount=9.99&currency=usd") == "400 parameter_invalid_integer");
}

TEST_CASE("an object in an unknown state accepts an action once") {
  Client worker(R"({"intent": "pi_{id}"})");
  CHECK(worker.error_of("/v1/payment_intents/pi_{id}/capture") == "200 ");
  CHECK(worker.error_of("/v1/payment_intents/pi_{id}/capture") == "400 payment_intent_unexpected_state");
  CHECK(worker.error_of("/v1/refunds", "payment_intent=pi_from_a_database&amount=5000") == "200 ");

  // The default event says that the intent has succeeded. Only a Stripe client is held to that.
  Client endpoint(events_for({}).usual);
  CHECK(endpoint.error_of("/v1/payment_intents/pi_{id}/capture") == "400 payment_intent_unexpected_state");
  endpoint.product = Product::any;
  CHECK(endpoint.error_of("/v1/payment_intents/pi_{id}/capture") == "200 ");
  CHECK(endpoint.error_of("/v1/payment_intents/pi_{id}/capture") == "400 payment_intent_unexpected_state");

  endpoint.product = Product::paypal;
  CHECK(endpoint.post("/v2/checkout/orders/5O190127/capture").at("status") == "COMPLETED");
  CHECK(endpoint.error_of("/v2/checkout/orders/5O190127/capture") == "422 ");
}

TEST_CASE("a repeated update is an effect only if it changes the object again") {
  Client client(events_for({{"event", "invoice.paid"}}).usual);
  const auto is_effect = [&](const std::string& body) {
    client.post("/v1/customers/cus_{id}", body);
    return client.last.is_new;
  };
  CHECK(is_effect("metadata[credits]=1"));
  CHECK_FALSE(is_effect("metadata[credits]=1"));
  CHECK(is_effect("metadata[credits]=2"));
  CHECK(client.send("DELETE", "/v1/subscriptions/sub_{id}").at("status") == "canceled");
  CHECK(client.get("/v1/subscriptions?customer=cus_{id}").at("data").empty());
  CHECK(client.get("/v1/subscriptions?customer=cus_{id}&status=all").at("data").size() == 1);
}

TEST_CASE("an idempotency key stands for its parameters in any order") {
  Client client;
  const Fields first = client.send("POST", "/v1/charges", "amount=5&currency=usd", "k");
  CHECK(client.send("POST", "/v1/charges", "currency=usd&amount=5", "k") == first);
  CHECK(client.last.is_replay);
  CHECK(client.send("POST", "/v1/charges", "amount=6&currency=usd", "k")["error"]["type"] ==
        "idempotency_error");
  CHECK(client.last.status == 400);
  client.send("POST", "/v1/charges", "amount=5&currency=usd", std::string(255, 'k'));
  CHECK(client.last.status == 200);
  client.send("POST", "/v1/charges", "amount=5&currency=usd", std::string(256, 'k'));
  CHECK(client.last.status == 400);
  // An invalid request does not use up its key.
  client.send("POST", "/v1/charges", "currency=usd", "second");
  client.send("POST", "/v1/charges", "amount=5&currency=usd", "second");
  CHECK(client.last.is_new);
}

TEST_CASE("a list has pages and filters, and a search lags behind it") {
  Client client(events_for({}).usual);
  std::vector<std::string> ids;
  for (int amount = 1; amount <= 12; ++amount) {
    const std::string customer = amount % 4 == 0 ? "cus_A" : "cus_B";
    const std::string body = "currency=usd&customer=" + customer + "&amount=" + std::to_string(amount);
    ids.push_back(text_at(client.post("/v1/charges", body), "id"));
  }
  CHECK(client.amounts("/v1/charges").size() == 10);
  CHECK(client.get("/v1/charges").at("has_more") == true);
  CHECK(client.amounts("/v1/charges?starting_after=" + ids[2]) == std::vector{2, 1});
  CHECK(client.amounts("/v1/charges?limit=2&ending_before=" + ids[2]) == std::vector{5, 4});
  CHECK(client.amounts("/v1/charges?customer=cus_A") == std::vector{12, 8, 4});
  CHECK(client.amounts("/v1/charges?limit=1&customer=cus_OTHER").empty());
  CHECK(client.amounts("/v1/charges?created[lt]=1000").empty());
  CHECK(client.amounts("/v1/charges?payment_intent=pi_{id}") == std::vector{999});

  CHECK(client.amounts("/v1/charges/search?query=customer:'cus_A'").empty());
  CHECK(mentions(client.last.note, "search index lags"));
  CHECK(client.amounts("/v1/charges/search?query=customer:'cus_{id}' AND amount>=999") == std::vector{999});
  CHECK(client.amounts("/v1/charges/search?query=customer:'cus_{id}' -status:'succeeded'").empty());
  CHECK(client.get("/v1/customers/search?query=email~'{id}' OR metadata['a']:'b'").at("data").size() == 1);
  CHECK(client.get("/v1/charges/search?query=metadata['a").contains("error"));
}

TEST_CASE("the provider has every object that a built-in event names, in its present state") {
  for (const std::string& type : stripe_event_types()) {
    INFO(type);
    const Events events = events_for({{"event", type}});
    const Fields event = for_job(events.usual), object = event.at("data").at("object");
    CHECK(event.at("created").is_number_integer());
    CHECK(event.at("api_version").is_string());
    CHECK(json_text(event).find("\"{") == std::string::npos);
    Client client(events.usual);
    CHECK(client.get("/v1/events/evt_{id}") == event);
    CHECK(client.get(stripe_type_of_id(object.at("id"))->path + "/" + text_at(object, "id")) == object);
    for (const Fields& value : object.flatten()) {
      const std::string id = plain_text(value);
      if (stripe_type_of_id(id) != nullptr && id.find("secret") == id.npos && id != "price_details")
        CHECK(text_at(client.get(stripe_type_of_id(id)->path + "/" + id), "id") == id);
    }
    Fields second = for_job(events.second);
    CHECK(second.at("id") == "evt_2_try-123456789");
    second["id"] = event.at("id");
    CHECK(second == event);
    if (events.older.empty()) continue;
    const Fields older = for_job(events.older);
    CHECK(older.at("id") == "evt_0_try-123456789");
    CHECK(older.at("created") < event.at("created"));
    CHECK(older.at("data").at("object").at("id") == object.at("id"));
    CHECK(older.at("data").at("object") != object);
  }
}

TEST_CASE("the provider completes the objects of your own payload, and invents no others") {
  Client endpoint(R"({"type": "checkout.session.completed", "data": {"object":
                      {"id": "cs_{number}", "object": "checkout.session", "customer": "cus_7", "subscription": "sub_7"}}})",
                  R"({"product": {"name": "Pro"}, "price_gold": {"unit_amount": 5000}})");
  const Fields subscription = endpoint.get("/v1/subscriptions/sub_7?expand[]=items.data.price.product");
  CHECK(subscription.at("customer") == "cus_7");
  CHECK(subscription["items"]["data"][0]["price"]["product"]["name"] == "Pro");
  CHECK(endpoint.get("/v1/prices/price_gold").at("unit_amount") == 5000);
  CHECK(endpoint.get("/v1/charges/cus_7").contains("error"));

  Client worker(R"({"customer": "cus_{id}", "status": "in_progress"})");
  CHECK(worker.get("/v1/customers/cus_{id}").at("object") == "customer");
  CHECK(worker.get("/v1/subscriptions?customer=cus_{id}").at("data").empty());
  CHECK(worker.get("/v1/invoices").at("data").empty());
}

TEST_CASE("a second event is derived only from a body whose own ID is not the payment's") {
  const auto second_of = [](const std::string& payload) { return events_for({{"payload", payload}}).second; };
  CHECK(second_of(R"({"id": "{id}", "name": "#{number}"})").empty());
  CHECK(second_of("order={id}").empty());
  CHECK(for_job(second_of(R"({"event_id": "{uuid}", "order": {number}})")) ==
        Fields{{"event_id", "2c4b0a2d-0000-4000-8000-000123456789"}, {"order", kJob}});
  CHECK(events_for({{"payload", R"({"id": "{id}"})"}, {"older", "old {id}"}}).older == "old {id}");
  CHECK(mentions(events_for({{"older", "{}"}}).error, "no payment ID"));
  CHECK(mentions(events_for({{"event", "invoice.payed"}}).error, "invoice.paid"));
  CHECK(mentions(events_for({{"event", "invoice.paid"}, {"payload", "{id}"}}).error, "one of them"));
}
