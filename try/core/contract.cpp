#include "try/core/contract.hpp"

#include <algorithm>

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/time_distance.hpp"

namespace ackboard::trial {
namespace {

struct ContractReader {
  Contract& contract;
  std::vector<Problem> problems{};

  void read(const Node& root) {
    const std::vector<std::string_view> known{"effects", "accept"};
    for (const Member& part : root.members) {
      const std::string path = longer_path("contract", part.name);
      if (std::ranges::count(known, part.name) == 0) {
        problems.push_back({part.place, path, "there is no such member; a contract has effects and accept",
                            nearest_name(part.name, known)});
      } else if (part.value.kind != Node::Kind::object) {
        expect(part.value, path, "an object with a member for each place");
      } else {
        for (const Member& each : part.value.members)
          part.name == "effects" ? read_effect(each, longer_path(path, each.name))
                                 : read_acceptance(each, longer_path(path, each.name));
      }
    }
  }

  void expect(const Node& value, const std::string& path, const std::string& wanted) {
    problems.push_back(
        {value.place, path, "expected " + wanted + ", found " + std::string(kind_text(value.kind)), ""});
  }

  void read_effect(const Member& effect, const std::string& path) {
    const Node* const inner = effect.value.members.size() == 1 ? effect.value.find("is") : nullptr;
    const Node& value = inner == nullptr ? effect.value : *inner;
    const PlacePattern place = pattern_of(effect.name);
    if (effect.value.is_number()) {
      contract.effects.push_back({place, value.decimal});
    } else if (resembles_time_distance(value.text) && !time_distance_in(value.text)) {
      problems.push_back(
          {value.place, path,
           R"(expected a distance in days, such as "{now}+30d", "{now}+0d" or "{old}-14d", found )" +
               in_quotes(value.text),
           ""});
    } else if (value.is_number() || value.kind == Node::Kind::string) {
      contract.effects.push_back({place, std::nullopt, value.text});
    } else if (value.kind == Node::Kind::boolean) {
      contract.effects.push_back({place, std::nullopt, value.boolean ? "true" : "false"});
    } else {
      expect(value, path, R"(a number, a final value such as "paid", or {"is": NUMBER})");
    }
  }

  void read_acceptance(const Member& entry, const std::string& path) {
    if (entry.value.kind != Node::Kind::array)
      return expect(entry.value, path, R"(an array such as ["extra"])");
    const std::vector<std::string_view> known(kAllowanceNames.begin(), kAllowanceNames.end());
    Acceptance acceptance{pattern_of(entry.name), {}};
    for (const Node& item : entry.value.items) {
      const auto kind = std::ranges::find(known, item.text);
      if (kind == known.end()) {
        problems.push_back({item.place, path, "expected " + alternatives({known.begin(), known.end()}),
                            nearest_name(item.text, known)});
      } else {
        acceptance.kinds.insert(static_cast<Allowance>(kind - known.begin()));
      }
    }
    contract.accepted.push_back(std::move(acceptance));
  }
};

}  // namespace

bool matches_pattern(std::string_view pattern, std::string_view text, std::string_view separators) {
  std::size_t at = 0, star = pattern.npos, swallowed = 0;
  for (std::size_t next = 0; next < text.size();) {
    if (at < pattern.size() && pattern[at] == '*') {
      star = at++;
      swallowed = next;
    } else if (at < pattern.size() && pattern[at] == text[next]) {
      ++at;
      ++next;
    } else if (star != pattern.npos && separators.find(text[swallowed]) == separators.npos) {
      at = star + 1;
      next = ++swallowed;
    } else {
      return false;
    }
  }
  return pattern.find_first_not_of('*', at) == pattern.npos;
}

bool PlacePattern::selects(const Values& row) const {
  const auto found = row.find(column());
  const std::size_t start = selector.find('=') + 1;
  const auto has_value = [&](std::size_t end) {
    const std::string value = selector.substr(start, end - start);
    return found == row.end() ? value == "null" : matches_pattern(value, found->second);
  };
  // Each " & " may join two columns, or be a part of the value.
  for (std::size_t at = selector.find(" & ", start); selector.find('=', at) != selector.npos;
       at = selector.find(" & ", at + 1)) {
    if (has_value(at) && PlacePattern{"", selector.substr(at + 3)}.selects(row)) return true;
  }
  return has_value(selector.size());
}

PlacePattern pattern_of(const std::string& text) {
  const std::size_t open = text.rfind('[', text.find('=', text.find('[')));
  if (open == text.npos || !text.ends_with(']')) return {text};
  const PlacePattern pattern{text.substr(0, open), text.substr(open + 1, text.size() - open - 2)};
  const bool is_selector = pattern.selects_value() || pattern.selector == kAnyRow ||
                           pattern.selector == kNewRow || pattern.selector == kDeletedRow;
  return is_selector ? pattern : PlacePattern{text};  // a Redis key can have brackets
}

std::vector<Problem> read_contract(const Node& root, Contract& contract) {
  ContractReader reader{contract};
  reader.read(root);
  return std::move(reader.problems);
}

std::vector<Problem> read_contract(std::string_view text, Contract& contract) {
  if (text.empty()) return {};
  const ParsedDocument document = parse_document(text);
  return document.root && document.problems.empty() ? read_contract(*document.root, contract)
                                                    : document.problems;
}

}  // namespace ackboard::trial
