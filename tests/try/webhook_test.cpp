// Real SDKs and signature checks against the webhook source and the mock provider.
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/support/temporary_folder.hpp"
#include "tests/try/sdk.hpp"
#include "tests/try/shared_folder.hpp"
#include "try/sources/webhook/signature.hpp"

using namespace ackboard::trial;
using ackboard::TemporaryFolder;

namespace {

TrialOptions killed_after_charge(Names command, Settings settings = {}) {
  settings["webhook"] = "/webhook";
  return one_fault("kill after the charge", std::move(command), std::move(settings));
}

std::string node_result(const std::string& file, const std::string& design, Settings settings = {}) {
  return result_of(killed_after_charge({"node", file, design}, std::move(settings)));
}

std::string file_text(const std::string& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace

TEST_CASE("Stripe's Node SDK reads the mock's objects, states, pages and errors", "[real]") {
  NEEDS_NODE_PACKAGE("stripe");
  const SharedFolder folder;
  TrialOptions options = killed_after_charge(
      {"node", "stripe_endpoint.js", "probe"},
      {{"event", "checkout.session.completed"},
       {"objects", R"({"checkout.session": {"mode": "subscription"}, "product": {"name": "Pro"}})"}});
  options.environment = {{"PROBE_PASSED", folder.file("passed")}};
  INFO(result_of(options));  // the probe charges many times, so the trial ends after its first run
  CHECK(std::filesystem::exists(folder.file("passed")));
}

TEST_CASE("a search before a charge does not prevent a second one, but an object's state does",
          "[long][real]") {
  NEEDS_NODE_PACKAGE("stripe");
  CHECK(node_result("stripe_endpoint.js", "search_first") == kTwice);
  CHECK(node_result("stripe_endpoint.js", "capture",
                    {{"event", "payment_intent.amount_capturable_updated"}}) == "holds");
}

TEST_CASE("the SDK's own retries do not hide an error that the endpoint swallows", "[real]") {
  NEEDS_NODE_PACKAGE("stripe");
  CHECK(result_of(one_fault("fail before the charge", {"node", "stripe_endpoint.js", "swallow"},
                            {{"webhook", "/webhook"}})) == kLost);
}

TEST_CASE("the provider stripe redirects Stripe's Node SDK", "[real]") {
  NEEDS_NODE_PACKAGE("stripe");
  const Settings stripe{{"provider", "stripe"}};
  CHECK(result_of(killed_after_charge({"node", "stripe_endpoint.js", "keyed", "https"}, stripe)) == "holds");
  CHECK(result_of(killed_after_charge({"node", "stripe_endpoint.js", "unkeyed", "fetch"}, stripe)) == kTwice);
}

TEST_CASE("Stripe's Python SDK works with the mock, directly and redirected", "[real]") {
  NEEDS("python3 -c 'import stripe'");
  CHECK(result_of(killed_after_charge({"python3", "stripe_endpoint.py", "unkeyed"},
                                      {{"event", "invoice.paid"}})) == kTwice);
  CHECK(result_of(killed_after_charge({"python3", "stripe_endpoint.py", "keyed", "https"},
                                      {{"event", "invoice.paid"}, {"provider", "stripe"}})) == "holds");
}

TEST_CASE("the code in the provider's documentation is the code that is tested") {
  const std::string page = file_text(ACKBOARD_SOURCE_DIR "/docs/try-provider.md");
  for (const auto& [language, file] :
       Settings{{"js", "stripe_endpoint.js"}, {"python", "stripe_endpoint.py"}}) {
    const std::size_t fence = page.find("```" + language + "\n");
    REQUIRE(fence != page.npos);
    const std::size_t start = page.find('\n', fence) + 1;
    std::istringstream lines(page.substr(start, page.find("```", start) - start));
    for (std::string line; std::getline(lines, line);)
      CHECK(mentions(file_text(guest_program("sdk/" + file)), line));
  }
}

TEST_CASE("PayPal's idempotency header prevents a second charge", "[real]") {
  NEEDS("node --version");
  CHECK(node_result("plain_endpoint.js", "paypal") == "holds");
}

TEST_CASE("each product reads only its own idempotency header", "[long][real]") {
  NEEDS("node --version");
  CHECK(node_result("plain_endpoint.js", "paypal_with_stripes_header") == kTwice);
  CHECK(node_result("plain_endpoint.js", "checkout_com") == "holds");
  CHECK(node_result("plain_endpoint.js", "checkout_com", {{"provider", "paypal"}}) == kTwice);
}

TEST_CASE("an endpoint can check a Standard Webhooks signature", "[real]") {
  NEEDS_NODE_PACKAGE("standardwebhooks");
  CHECK(node_result("plain_endpoint.js", "standard") == "holds");
}

TEST_CASE("an endpoint can check an HMAC header or a token", "[long][real]") {
  NEEDS("node --version");
  CHECK(node_result("plain_endpoint.js", "shopify",
                    {{"headers", R"({"X-Shopify-Hmac-Sha256": "{sha256_base64}"})"}}) == "holds");
  CHECK(node_result("plain_endpoint.js", "timestamped",
                    {{"headers", R"({"X-Signature": "v0={sha256_hex}", "X-Time": "{time}"})"},
                     {"signed", "v0:{time}:{body}"}}) == "holds");
  CHECK(node_result("plain_endpoint.js", "token", {{"headers", R"({"Authorization": "Bearer {secret}"})"}}) ==
        "holds");
}

TEST_CASE("HMAC placeholders match the test vectors of RFC 2202 and RFC 4231") {
  TrialOptions options;
  options.settings = {{"secret", "Jefe"}, {"headers", R"({"X": "{sha1_hex} {sha512_hex}"})"}};
  CHECK(EventHeaders(options)
            .of({1, "what do ya want for nothing?", 0})
            .back()
            .second.starts_with(
                "effcdf6ae5eb2fa2d27416d5f184df9c259a7c79 164b7a7bfcf819e2e395fbe73b56e0a387bd64222e831fd6"));
}

TEST_CASE("an interim response and a large header are no failure", "[real]") {
  NEEDS("node --version");
  CHECK(node_result("plain_endpoint.js", "early_hints") == "holds");
}

TEST_CASE("a wrong option of the provider or the sender is refused before the consumer starts", "[slow]") {
  const auto error_with = [](const std::string& name, const std::string& value) {
    return result_of(killed_after_charge({"true", ""}, {{name, value}}));
  };
  CHECK(mentions(error_with("provider", "strype"), "use stripe, paypal or checkout_com"));
  CHECK(mentions(error_with("objects", "[]"), "must be a JSON object"));
  CHECK(mentions(error_with("objects", R"({"session": {}})"), "neither a type"));
  CHECK(mentions(error_with("headers", "X-Token: a"), "must be a JSON object"));
  CHECK(mentions(error_with("headers", R"({"X": "{sha256}"})"), "unknown placeholder {sha256}"));
  CHECK(mentions(error_with("headers", R"({"X": "a\nb"})"), "invalid header"));
  CHECK(mentions(error_with("signed", "{timestamp}.{body}"), "unknown placeholder {timestamp}"));
}

TEST_CASE("a live key stops the trial before the consumer starts") {
  const SharedFolder folder;
  const TemporaryFolder project;
  const std::string key = std::string("sk_live") + "_MadeUp";
  TrialOptions options = killed_after_charge({"touch", ""});
  options.command.back() = folder.file("started");
  const auto is_refused = [&](const std::string& place) {
    const std::string error = result_of(options);
    return mentions(error, place + " contains a live API key") && error.find(key) == error.npos &&
           !std::filesystem::exists(options.command.back());
  };
  const auto starts = [&] {
    result_of(options);
    return std::filesystem::remove(options.command.back());
  };
  options.environment = {{"CONFIG", R"({"key": ")" + key + R"("})"}};
  CHECK(is_refused("the variable CONFIG"));
  options.environment = {{"FLAG", "task_live_updates"}};
  CHECK(starts());

  setenv("MADE_UP_KEY", key.c_str(), 1);
  CHECK(is_refused("the variable MADE_UP_KEY"));
  options.environment = {{"MADE_UP_KEY", "sk_test_ackboard"}};
  CHECK(starts());
  unsetenv("MADE_UP_KEY");

  std::ofstream(project.file(".env")) << "# OLD=" << key << "\nexport MADE_UP_KEY = \"" << key << "\"\n";
  const std::filesystem::path before = std::filesystem::current_path();
  std::filesystem::current_path(project.path());
  CHECK(starts());
  options.environment = {};
  CHECK(is_refused("the variable MADE_UP_KEY in .env"));
  std::filesystem::current_path(before);
}
