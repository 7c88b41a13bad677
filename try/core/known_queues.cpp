#include "try/core/known_queues.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <nlohmann/json.hpp>
#include <span>

#include "io/files/embedded.hpp"
#include "try/core/contract.hpp"

namespace ackboard {
std::span<const EmbeddedFile> queue_files();
}  // namespace ackboard

namespace ackboard::trial {
namespace {

const std::vector<KnownQueue>& known_queues() {
  static const auto libraries = [] {
    std::vector<KnownQueue> all;
    for (const nlohmann::json& each :
         nlohmann::json::parse(queue_files().front().text, nullptr, true, true)) {
      const auto names = [&](const char* member) { return each.value(member, KnownQueue::Names()); };
      const auto rows = [&](const char* member) { return each.value(member, std::vector<Values>()); };
      all.push_back({each.at("name").get<std::string>(),
                     each.at("signs").get<std::vector<KnownQueue::Names>>(), names("places"), names("always"),
                     names("jobs"), names("job"), names("queue"), names("due"), names("schedules"),
                     rows("given_up"), rows("done"), each.at("advice").get<Values>()});
    }
    return all;
  }();
  return libraries;
}

bool fits_queue_name(const std::string& pattern, const std::string& variable, const std::string& name) {
  const std::string filled = boost::replace_all_copy(pattern, "{}", variable);
  const std::size_t dot = name.find('.');
  const bool has_schema = dot != name.npos && name.find(':') == name.npos && filled.find('_') != filled.npos;
  return matches_pattern(filled, name) || (has_schema && matches_pattern(filled, name.substr(dot + 1)));
}

// The text for {} with which the name would be this sign.
std::optional<std::string> variable_in(const std::string& sign, const std::string& name) {
  const std::size_t at = sign.find("{}");
  if (at == sign.npos) return fits_queue_name(sign, "", name) ? std::optional<std::string>("") : std::nullopt;
  if (name.size() <= sign.size() - 2 || !fits_queue_name(sign, "*", name)) return std::nullopt;
  const std::string variable = name.substr(at, name.size() + 2 - sign.size());
  // The form of a key can have a star, which would then match the names of others.
  return variable.starts_with('*') ? std::nullopt : std::optional(variable);
}

}  // namespace

void recognize_queues(const std::vector<StorePlace>& places, StoreCatalog& stores) {
  for (std::size_t index = 0; index < known_queues().size(); ++index) {
    for (const KnownQueue::Names& signs : known_queues()[index].signs) {
      for (const StorePlace& place : places) {
        const std::optional<std::string> variable = variable_in(signs.front(), place.name);
        const auto is_there = [&](const std::string& sign) {
          return std::ranges::any_of(places, [&](const StorePlace& each) {
            return each.store == place.store && fits_queue_name(sign, variable.value_or(""), each.name);
          });
        };
        if (variable && std::ranges::all_of(signs, is_there))
          stores.queue_libraries.insert({index, place.store, *variable});
      }
    }
  }
}

std::optional<LibraryPlace> library_of(const StoreCatalog& stores, const StorePlace& place) {
  std::optional<LibraryPlace> found;
  for (const FoundQueue& each : stores.queue_libraries) {
    const KnownQueue& library = known_queues().at(each.library);
    const auto fits = [&](const std::string& pattern) {
      return fits_queue_name(pattern, each.variable, place.name);
    };
    if (each.store != place.store || std::ranges::none_of(library.places, fits)) continue;
    found = {&library, std::ranges::any_of(library.jobs, fits)};
    if (found->has_jobs) break;
  }
  return found;
}

bool is_default_queue_name(const std::string& name) {
  return std::ranges::any_of(known_queues(), [&](const KnownQueue& library) {
    return std::ranges::any_of(library.always,
                               [&](const std::string& start) { return name.starts_with(start); });
  });
}

std::string queue_advice(const std::string& library, const std::string& kind) {
  const auto found = std::ranges::find(known_queues(), library, &KnownQueue::name);
  return found != known_queues().end() && found->advice.contains(kind) ? found->advice.at(kind) : "";
}

}  // namespace ackboard::trial
