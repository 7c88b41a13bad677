#include "try/services/aws/powertools.hpp"

namespace ackboard::trial {
namespace {

std::string powertools_key(const std::vector<std::string>& names, const Fields& item) {
  std::string key;
  for (const std::string& name : names)
    key += (key.empty() ? "" : " ") + plain_text(dynamo_value(field_at(item, name)));
  return key;
}

}  // namespace

// The user can rename the attributes, but not their placeholders in the condition.
void PowertoolsRecords::note_call(const AwsCall& call, int process, JobId payment, bool is_named) {
  const Fields &names = field_at(call.parameters, "ExpressionAttributeNames"),
               &item = field_at(call.parameters, "Item");
  const bool is_claim =
      call.action == "PutItem" && call.tables.size() == 1 && names.contains("#expiry") &&
      names.contains("#status") &&
      text_at(call.parameters, "ConditionExpression").find("#in_progress_expiry") != std::string::npos;
  if (!is_claim) {
    if (is_named && unconfirmed_.contains(process)) *unconfirmed_.extract(process).mapped() = payment;
    return;
  }
  Layout& layout = tables_[*call.tables.begin()];
  if (layout.key.empty()) {
    layout.status = text_at(names, "#status");
    for (const auto& attribute : item.items()) {
      if (text_at(attribute.value(), "S").find('#') != std::string::npos)
        layout.key.push_back(attribute.key());
    }
  }
  if (layout.key.empty()) return;
  const auto [owner, is_new] = layout.owners.emplace(powertools_key(layout.key, item), payment);
  unconfirmed_.erase(process);
  if (is_new) unconfirmed_[process] = &owner->second;
}

bool PowertoolsRecords::take_record(const std::string& table, const Fields& item, TableWriter& leases) const {
  constexpr std::int64_t kDefaultLifetimeSeconds = 3'600;
  if (!tables_.contains(table)) return false;
  const Layout& layout = tables_.at(table);
  const auto owner = layout.owners.find(powertools_key(layout.key, item));
  if (owner == layout.owners.end()) return false;
  if (dynamo_value(field_at(item, layout.status)) != "INPROGRESS") return true;
  leases.info() = {
      .key = {"key"}, .unique = {"key"}, .is_key_value = true, .lifetime_s = kDefaultLifetimeSeconds};
  std::string row;
  pack_column(row, "key", owner->first);
  pack_column(row, "value", id_text(owner->second));
  pack_column(row, kExpiryColumn, "set");
  leases.add(row);
  return true;
}

}  // namespace ackboard::trial
