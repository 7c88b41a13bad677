#include "try/sources/webhook/senders.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>

#include "try/core/judge/recovery.hpp"
#include "try/services/provider/fields.hpp"
#include "try/sources/message/body.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view kGitHubRepository =
    R"("repository": {"id": 1, "name": "shop", "full_name": "ackboard/shop",
 "private": false, "fork": false, "description": null, "html_url": "https://github.example/shop",
 "url": "https://api.github.com/repositories/1", "clone_url": "https://github.example/shop.git",
 "ssh_url": "git@github.example:shop.git", "git_url": "git://github.example/shop.git",
 "owner": {"id": 1, "login": "ackboard", "name": "ackboard"}, "default_branch": "main"},
 "installation": {"id": 1}, "sender": {"id": 2, "login": "octocat", "type": "User",
 "html_url": "https://github.com/octocat"})";
constexpr std::string_view kGitHubCommit =
    R"({"id": "ac4b0a2d00000000000000000000000{number}", "message": "Fix the checkout", "distinct": true,
 "url": "https://github.example/shop/commit/ac4b0a2d00000000000000000000000{number}",
 "timestamp": "2025-01-01T00:00:00Z", "added": [], "removed": [], "modified": ["README.md"],
 "author": {"name": "octocat", "email": "octocat@example.com", "username": "octocat"},
 "committer": {"name": "octocat", "email": "octocat@example.com", "username": "octocat"}})";

constexpr std::array kGitHubEvents{
    SenderEvent{"pull_request_review_comment", "comment.id, pull_request.number", ""},
    SenderEvent{"pull_request_review", "review.id, pull_request.number", ""},
    SenderEvent{
        "pull_request", "pull_request.number, number",
        R"({"action": "{action}", "number": {number}, "pull_request": {"id": {number}, "number": {number},
 "state": "open", "title": "Fix the checkout", "body": "", "draft": false, "merged": false, "labels": [],
 "user": {"id": 2, "login": "octocat"}, "head": {"ref": "fix", "sha": "ac4b0a2d00000000000000000000000{number}"},
 "html_url": "https://github.example/shop/pull/{number}", "base": {"ref": "main"}}, {repository}})"},
    SenderEvent{"issue_comment", "issue.number, comment.id",
                R"({"action": "{action}", "issue": {"id": {number}, "number": {number}, "state": "open",
 "html_url": "https://github.example/shop/issues/{number}",
 "title": "The checkout fails", "labels": [], "user": {"id": 2, "login": "octocat"}},
 "comment": {"id": {number}, "body": "It still fails.", "user": {"id": 2, "login": "octocat"}}, {repository}})"},
    SenderEvent{"issues", "issue.number",
                R"({"action": "{action}", "issue": {"id": {number}, "number": {number}, "state": "open",
 "html_url": "https://github.example/shop/issues/{number}",
 "title": "The checkout fails", "body": "", "labels": [], "user": {"id": 2, "login": "octocat"}}, {repository}})"},
    SenderEvent{"push", "after",
                R"({"ref": "refs/heads/main", "before": "ac4b0a2d0000000000000000000000000000000a",
 "after": "ac4b0a2d00000000000000000000000{number}", "created": false, "deleted": false, "forced": false,
 "compare": "https://github.example/shop/compare/ac4b0a2d0000...ac4b0a2d0001", "base_ref": null,
 "commits": [{commit}], "head_commit": {commit},
 "pusher": {"name": "octocat", "email": "octocat@example.com"}, {repository}})"}};

constexpr std::array kShopifyEvents{
    SenderEvent{
        "orders/", "id",
        R"({"id": {number}, "admin_graphql_api_id": "gid://shopify/Order/{number}", "name": "#{number}",
 "order_number": {number}, "email": "{id}@example.com", "currency": "USD", "total_price": "9.99",
 "subtotal_price": "9.99", "total_tax": "0.00", "financial_status": "paid", "fulfillment_status": null,
 "created_at": "2025-01-01T00:00:00Z", "updated_at": "2025-01-01T00:00:00Z",
 "customer": {"id": {number}, "email": "{id}@example.com"},
 "line_items": [{"id": {number}, "product_id": 1, "variant_id": 1, "sku": "SKU-1", "title": "Shirt",
 "quantity": 1, "price": "9.99"}]})"},
    SenderEvent{"", "id", ""}};

// What an event changes in its built-in body. The sources are npm @octokit/webhooks-types and Shopify's
// Order resource.
constexpr std::string_view kEventStates = R"({
 "pull_request.closed": {"pull_request": {"state": "closed", "closed_at": "{time}", "merged_at": null}},
 "pull_request.converted_to_draft": {"pull_request": {"draft": true}},
 "pull_request.synchronize": {"before": "ac4b0a2d0000000000000000000000000000000a",
   "after": "ac4b0a2d00000000000000000000000{number}"},
 "pull_request.review_requested": {"requested_reviewer": {user},
   "pull_request": {"requested_reviewers": [{user}]}},
 "pull_request.review_request_removed": {"requested_reviewer": {user}},
 "issues.closed": {"issue": {"state": "closed", "closed_at": "{time}", "state_reason": "completed"}},
 "labeled": {"label": {"id": 1, "name": "bug"}, "{subject}": {"labels": [{"id": 1, "name": "bug"}]}},
 "unlabeled": {"label": {"id": 1, "name": "bug"}},
 "assigned": {"assignee": {user}, "{subject}": {"assignee": {user}, "assignees": [{user}]}},
 "unassigned": {"assignee": {user}, "{subject}": {"assignee": null, "assignees": []}},
 "milestoned": {"milestone": {"id": 1, "title": "1.0"}, "{subject}": {"milestone": {"id": 1, "title": "1.0"}}},
 "demilestoned": {"milestone": {"id": 1, "title": "1.0"}, "{subject}": {"milestone": null}},
 "locked": {"{subject}": {"locked": true}},
 "unlocked": {"{subject}": {"locked": false}},
 "edited": {"changes": {"body": {"from": "An earlier text"}}},
 "orders/cancelled": {"cancelled_at": "{time}", "cancel_reason": "customer"},
 "orders/fulfilled": {"fulfillment_status": "fulfilled",
   "fulfillments": [{"id": {number}, "order_id": {number}, "status": "success"}]},
 "orders/partially_fulfilled": {"fulfillment_status": "partial",
   "fulfillments": [{"id": {number}, "order_id": {number}, "status": "success"}]}})";

std::string in_state_of_event(const std::string& body, const std::string& name) {
  constexpr JobId kSample = 987'654'321;
  std::string text = fill_template(kEventStates, kSample);
  boost::replace_all(text, "{time}", "2025-01-01T00:00:00Z");
  boost::replace_all(text, "{user}", R"({"id": 2, "login": "octocat"})");
  boost::replace_all(text, "{subject}", name.starts_with("pull_request") ? "pull_request" : "issue");
  const Fields states = Fields::parse(text);
  const Fields& state = field_at(states, states.contains(name) ? name : name.substr(name.find('.') + 1));
  if (state.is_null()) return body;
  Fields event = Fields::parse(fill_template(body, kSample));
  merge_fields(event, state);
  return with_ids_named(json_text(event), kSample);
}

// The senders send compact JSON, and some libraries verify the signature of a body that they have parsed and
// written again. No built-in body has an escaped quote.
std::string without_json_spaces(const std::string& body) {
  std::string compact;
  bool is_quoted = false;
  for (const char each : body) {
    if (each == '"') is_quoted = !is_quoted;
    if (is_quoted || (each != ' ' && each != '\n')) compact += each;
  }
  return compact;
}

constexpr std::array kGitHubVariables{"GITHUB_WEBHOOK_SECRET"};
constexpr std::array kShopifyVariables{"SHOPIFY_API_SECRET", "SHOPIFY_WEBHOOK_SECRET"};

// Both senders keep an event's IDs when they redeliver it.
constexpr std::array kNamedSenders{
    NamedSender{"github", "pull_request.opened", R"({"User-Agent": "GitHub-Hookshot/ackboard",
 "Content-Type": "application/json", "X-GitHub-Event": "{event}", "X-GitHub-Delivery": "{message_uuid}",
 "X-GitHub-Hook-ID": "1", "X-GitHub-Hook-Installation-Target-ID": "1",
 "X-GitHub-Hook-Installation-Target-Type": "repository",
 "X-Hub-Signature": "sha1={sha1_hex}", "X-Hub-Signature-256": "sha256={sha256_hex}"})",
                kGitHubEvents, kGitHubVariables, "GitHub", Millis(10'000)},
    NamedSender{"shopify", "orders/paid", R"({"User-Agent": "Shopify-Captain-Hook",
 "Content-Type": "application/json", "X-Shopify-Topic": "{event}", "X-Shopify-Hmac-Sha256": "{sha256_base64}",
 "X-Shopify-Shop-Domain": "ackboard.myshopify.com", "X-Shopify-API-Version": "2026-01",
 "X-Shopify-Webhook-Id": "{message_uuid}", "X-Shopify-Event-Id": "{message_uuid}",
 "X-Shopify-Triggered-At": "{created_at}"})",
                kShopifyEvents, kShopifyVariables, "Shopify", Millis(5'000)}};

std::expected<void, std::string> check_sender_option(const NamedSender& sender, const TrialOptions& options) {
  const std::string flag = "--" + std::string(sender.option), name = options.setting(sender.option);
  const auto is_given = [&](const NamedSender& each) { return !options.setting(each.option).empty(); };
  if (std::ranges::count_if(kNamedSenders, is_given) > 1 || !options.setting("event").empty())
    return std::unexpected("--event, --github and --shopify each choose the sender: give one of them");
  if (options.setting("webhook").empty() && !options.setting("trigger").ends_with("-api"))
    return std::unexpected(flag + " needs the path of your endpoint: add --webhook /PATH");
  if (!boost::all(name, boost::is_lower() || boost::is_digit() || boost::is_any_of("_./")) ||
      name.front() == '/')
    return std::unexpected(flag + " takes the name of an event, such as " + std::string(sender.example));
  return {};
}

}  // namespace

const NamedSender* sender_of(const TrialOptions& options) {
  for (const NamedSender& sender : kNamedSenders) {
    if (!options.setting(sender.option).empty()) return &sender;
  }
  return nullptr;
}

std::string headers_of(const NamedSender& sender, const TrialOptions& options) {
  const std::string name = options.setting(sender.option);
  return boost::replace_all_copy(std::string(sender.headers), "{event}", name.substr(0, name.find('.')));
}

void add_secret_variables(const TrialOptions& options, std::map<std::string, std::string>& variables) {
  const NamedSender* const sender = sender_of(options);
  if (sender == nullptr) return;
  for (const char* const name : sender->secret_variables) variables[name] = options.setting("secret");
}

Millis response_timeout(const TrialOptions& options) {
  const NamedSender* const sender = sender_of(options);
  return sender != nullptr ? sender->timeout : Timeouts::kResponse;
}

void check_response_time(const TrialOptions& options, History& history, const Job& job, Millis time) {
  const NamedSender* const sender = sender_of(options);
  if (sender == nullptr || time <= sender->timeout) return;
  history.traits.certain_losses.try_emplace(
      "response", PlainDamage::Kind::lost, std::min(job.number, history.fault_free().job_count),
      std::format("your endpoint needs {} to respond, and {} gives up after {}", recovery_text(time),
                  sender->title, recovery_text(sender->timeout)));
}

void assume_redelivery(const TrialOptions& options, TrialAssumptions& assumptions) {
  // Other senders, such as Meta's, copy GitHub's signature and do redeliver.
  if (!options.setting("github").empty() || boost::icontains(options.setting("headers"), "X-GitHub-"))
    assumptions["redelivery"] = {
        "anything redelivers a failed event; GitHub does not, so a crash or a 5xx loses it",
        "Run a script that lists the failed deliveries through GitHub's API, and requests each one again."};
}

std::expected<void, std::string> expand_sender(TrialOptions& options) {
  const NamedSender* const sender = sender_of(options);
  if (sender == nullptr) return {};
  if (auto checked = check_sender_option(*sender, options); !checked) return checked;
  const std::string name = options.setting(sender->option), flag = "--" + std::string(sender->option);
  const auto found = std::ranges::find_if(
      sender->events, [&](const SenderEvent& each) { return name.starts_with(each.name); });
  const SenderEvent event = found == sender->events.end() ? SenderEvent{} : *found;
  std::string& payload = options.settings["payload"];
  if (!payload.empty()) {
    if (options.setting("id").empty() && !has_id_placeholder(payload)) options.settings["id"] = event.id;
    return {};
  }
  if (event.body.empty())
    return std::unexpected(
        std::format("{} has no built-in body for {}. Add a captured one with --payload @FILE", flag, name));
  if (!options.setting("id").empty()) return {};
  if (boost::contains(event.body, "{action}") && name.find('.') == name.npos)
    return std::unexpected(
        std::format("{} {} needs its action, as in {}, or a --payload", flag, name, sender->example));
  payload = boost::replace_all_copy(std::string(event.body), "{repository}", kGitHubRepository);
  boost::replace_all(payload, "{commit}", kGitHubCommit);
  boost::replace_all(payload, "{action}", name.substr(name.find('.') + 1));
  payload = without_json_spaces(in_state_of_event(payload, name));
  return {};
}

}  // namespace ackboard::trial
