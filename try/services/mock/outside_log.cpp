#include "try/services/mock/outside_log.hpp"

#include "io/text/quoted_text.hpp"
#include "try/live/transcript.hpp"
#include "try/process/protection.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostLogged = 8;  // hosts, or routes of one host
constexpr std::size_t kMostGaps = 64;   // a pattern of telemetry matches any number of hosts
constexpr const char* kTrustAdvice =
    "Make that client trust the file $SSL_CERT_FILE, and turn off certificate pinning for the trial.";

std::string unconfigured_text(const std::string& host, const std::map<std::string, int>& routes) {
  std::vector<std::string> names;
  names.reserve(routes.size());
  for (const auto& [route, status] : routes)
    names.push_back('"' + route + '"' + (status == 200 ? "" : " (" + std::to_string(status) + ")"));
  return "Ackboard made up the response of " + host + " to " + listed(names) +
         ". If your consumer reads it, put the real one in a file: --mock " + host + "=FILE.";
}

std::string mock_flags(const std::set<std::string>& hosts) {
  std::string flags;
  for (const std::string& host : hosts) flags += " --mock " + host;
  return flags;
}

}  // namespace

void OutsideLog::add_refused_host(const std::string& host) {
  if (stateless.has_host(host)) {
    transcribe(*this, {"API", "connect to " + host, "refused and ignored, because it holds no state"});
    if (is_host_name(host) && traits.gaps.size() < kMostGaps)
      traits.gaps.insert("requests to " + host + ", which Ackboard refused and took for no effects");
    return;
  }
  const bool is_named = is_host_name(host) && (refused_.size() < kMostLogged || refused_.contains(host));
  if (is_named) {
    refused_.insert(host);
    transcribe(*this, {"API", "connect to " + host, "refused, because it is not mocked",
                       TranscriptLine::Mark::error});
    traits.gaps.insert("requests to " + host + ", which Ackboard refused (add --mock " + host + ")");
  }
  const Run& run = history.runs.back();
  const bool has_job =
      std::ranges::any_of(run.jobs, [](const Job& job) { return job.seen.contains(MomentKind::delivered); });
  // A launcher may look for updates at each start, and a restart comes in the middle of a run.
  if (!has_job && is_named) refused_at_start_.insert(host);
  if (!has_job || (!run.is_baseline() && refused_at_start_.contains(host))) return;
  loop.refuse(options.protection->deny_request(host));
}

void OutsideLog::deny_request(const std::string& host, const std::string& authority) {
  if (stateless.has_host(host)) return add_refused_host(host);
  loop.refuse(options.protection->deny_request(authority));
}

void OutsideLog::add_distrust(const std::string& host, bool has_alert) {
  if (stateless.has_host(host)) return;
  std::set<std::string>& hosts = has_alert ? distrusted_ : abandoned_;
  if (hosts.size() < kMostLogged) hosts.insert(host);
  if (has_alert) traits.doubts["your consumer rejected Ackboard's certificate for " + host] = kTrustAdvice;
}

void OutsideLog::add_call(const ApiCall& call, const ProviderAnswer& answer) {
  const std::string& host = call.host.name;
  called_.insert(host);
  if (call.host.is_provider()) return;
  if (call.request.method == "DELETE" && call.writes() && answer.status < 400)
    traits.gaps.insert("a 404 from " + host + " for a repeated DELETE (the mock accepts each one)");
  if (answer.is_key_reused && history.runs.back().is_baseline())
    last_error_ = " Its request " + call.route_name() + " to " + host + " was refused with status " +
                  std::to_string(answer.status) +
                  ", because its idempotency key was used for a different request.";
  const bool is_declared = call.rules.effect == ApiEffect::none;
  if (!call.writes() && !call.request.is_lookup() && !is_declared && history.runs.back().is_baseline()) {
    const std::string route = '"' + call.route_name() + "\" at " + host,
                      advice = R"(If it is an effect, set "effect": "once" for it in the response file.)";
    if (call.reads_by_name) {
      traits.assumptions["reads:" + call.operation] = {route + " only reads", advice};
    } else {
      traits.notes.insert("Ackboard took " + route + " for a " + (call.logs_in ? "login" : "read") +
                          ", and did not count it. " + advice);
    }
  }
  const bool is_configured = call.has_response() || call.has_declared_effect();
  if (is_configured || call.host.file.rules.effect == ApiEffect::none || answer.is_refusal) return;
  std::map<std::string, int>& routes = unconfigured_[host];
  if (routes.size() < kMostLogged) routes.emplace(call.route_name(), answer.status);
  traits.notes.erase(notes_[host]);
  traits.notes.insert(notes_[host] = unconfigured_text(host, routes));
}

std::string OutsideLog::obstacles() const {
  const bool is_isolated = !options.setting("isolate").empty();
  std::string text;
  if (!refused_.empty())
    text += " It tried to reach " + listed({refused_.begin(), refused_.end()}) +
            ", which Ackboard refused. For an HTTP API, add" + mock_flags(refused_) + ".";
  std::set<std::string> untrusted = distrusted_;
  std::ranges::set_difference(abandoned_, called_, std::inserter(untrusted, untrusted.end()));
  if (!untrusted.empty())
    text += " It rejected Ackboard's certificate for " + listed({untrusted.begin(), untrusted.end()}) + ". " +
            kTrustAdvice;
  for (const auto& note : notes_) text += " " + note.second;
  if (is_isolated && !traits.other_servers.empty())
    text +=
        " It tried to connect to " + listed({traits.other_servers.begin(), traits.other_servers.end()}) +
        ", which is not in the private network. For a test server, add --database or --proxy NAME=HOST:PORT.";
  return text + last_error_;
}

}  // namespace ackboard::trial
