#include "try/services/mock/call_transcript.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/guess/sent_fields.hpp"

namespace ackboard::trial {
namespace {

// "amount=999, currency=usd", with a digest for each secret.
std::string shown_fields(const Fields& fields, JobId job) {
  Values values;
  add_sent_fields(values, fields, [job](const std::string& text) { return with_ids_named(text, job); });
  std::string text;
  for (const auto& [name, value] : values)
    text.append(text.empty() ? "" : ", ").append(name).append("=").append(value);
  return text.empty() ? "" : " (" + text + ")";
}

}  // namespace

TranscriptLine transcript_of(const ApiCall& call, const ProviderAnswer& answer) {
  using Mark = TranscriptLine::Mark;
  const ProviderRequest& request = call.request;
  const bool is_provider = call.host.is_provider();
  TranscriptLine line{
      is_provider ? "provider" : "API",
      is_provider ? request.method + " " + request.path : call.route_name() + " at " + call.host.name,
      std::to_string(answer.status), answer.has_failed() ? Mark::error : Mark::found};
  if (call.logs_in) return line;
  line.request += shown_fields(request.parameters(), request.job);
  if (!request.key.empty()) line.request += " with the idempotency key " + request.key;
  const Fields body = Fields::parse(answer.body, nullptr, false);
  const Fields& list = body.is_array() ? body : field_at(body, "data");
  if (list.is_array()) {
    line.result += ", " + counted(list.size(), "item");
    if (list.empty()) line.mark = std::max(line.mark, Mark::empty);
  } else if (is_provider && answer.has_failed()) {
    line.result += " " + plain_text(field_along(body, "error.message"));
  } else if (is_provider && body.contains("id")) {
    line.result += " " + text_at(body, "id") + " " + text_at(body, "status");
  } else if (body.is_object()) {
    line.result += shown_fields(body, request.job);
  }
  if (is_provider && (line.mark == Mark::empty || answer.status == 404))
    line.advice = "If your consumer needs that object, add it with --objects.";
  if (answer.is_key_reused)
    line.advice =
        "Two different requests share an idempotency key. Derive it from the payment ID and the operation.";
  return line;
}

}  // namespace ackboard::trial
