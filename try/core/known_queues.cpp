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
                     each.value("signs", std::vector<KnownQueue::Names>()), names("places"), names("always"),
                     names("jobs"), names("job"), names("queue"), names("due"), names("schedules"),
                     names("failures"), names("heartbeat"), rows("given_up"), rows("done"),
                     each.at("advice").get<Values>(), each.value("leases_by_worker", false),
                     each.value("recovers_by_chance", false), each.value("source", ""), names("parts")});
      all.back().arguments = names("arguments");
      all.back().pops_for_good = each.value("pops_for_good", false);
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

bool has_columns(const RowValues& row, const KnownQueue::Names& columns) {
  return std::ranges::all_of(columns, [&](const std::string& column) { return row.contains(column); });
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

bool KnownQueue::is_job(const RowValues& row) const { return has_columns(row, job); }

void recognize_job_place(const RowChange& row, StoreCatalog& stores) {
  for (const FoundQueue& each : stores.queue_libraries) {
    const KnownQueue& library = known_queues().at(each.library);
    const auto fits = [&](const std::string& pattern) {
      return fits_queue_name(pattern, each.variable, row.place.name);
    };
    if (each.store == row.place.store && library.is_job(row.after) &&
        std::ranges::any_of(library.jobs, fits) && std::ranges::none_of(library.places, fits))
      stores.job_places.insert(row.place);
  }
}

std::optional<LibraryPlace> library_of(const StoreCatalog& stores, const StorePlace& place) {
  std::optional<LibraryPlace> found;
  for (const FoundQueue& each : stores.queue_libraries) {
    const KnownQueue& library = known_queues().at(each.library);
    const auto fits = [&](const std::string& pattern) {
      return fits_queue_name(pattern, each.variable, place.name);
    };
    if (each.store != place.store) continue;
    const bool has_jobs = std::ranges::any_of(library.jobs, fits);
    if (std::ranges::none_of(library.places, fits) && !(has_jobs && stores.job_places.contains(place)))
      continue;
    found = {&library, has_jobs, std::ranges::any_of(library.schedules, fits)};
    if (found->has_jobs) break;
  }
  return found;
}

// The form of a job's key can also be that of a key of the application.
const KnownQueue* library_of_row(const StoreCatalog& stores, const RowChange& row) {
  for (const FoundQueue& each : stores.queue_libraries) {
    const KnownQueue& library = known_queues().at(each.library);
    if (each.store == row.place.store && !library.heartbeat.empty() &&
        has_columns(row.after.empty() ? row.before : row.after, library.heartbeat))
      return &library;
  }
  const std::optional<LibraryPlace> place = library_of(stores, row.place);
  if (!place) return nullptr;
  const bool is_job = place->library->is_job(row.after) || place->library->is_job(row.before);
  return is_job || !stores.job_places.contains(row.place) ? place->library : nullptr;
}

const KnownQueue* library_with_jobs(const StoreCatalog& stores) {
  const auto found = std::ranges::find(known_queues(), stores.queue_library, &KnownQueue::name);
  return found == known_queues().end() ? nullptr : &*found;
}

std::set<std::string> argument_names(const StoreCatalog& stores) {
  std::set<std::string> names;
  for (const FoundQueue& found : stores.queue_libraries) {
    const KnownQueue::Names& own = known_queues().at(found.library).arguments;
    names.insert(own.begin(), own.end());
  }
  return names;
}

std::string client_library_in(const std::string& parts, std::string_view source) {
  std::vector<std::string> found;
  for (const KnownQueue& library : known_queues()) {
    const auto is_there = [&](const std::string& part) { return parts.find(part) != parts.npos; };
    if (library.source == source && std::ranges::any_of(library.parts, is_there))
      found.push_back(library.name);
  }
  return found.size() == 1 ? found.front() : "";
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
