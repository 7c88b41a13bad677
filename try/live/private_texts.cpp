#include "try/live/private_texts.hpp"

#include <boost/algorithm/string.hpp>
#include <nlohmann/json.hpp>

#include "try/core/compare/fact.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

constexpr std::string_view
    kLabelColumns =
        " status state type kind currency plan tier role event action reason level mode method category "
        "queue "
        "topic source channel interval unit provider locale ",
    kNameColumns =
        " name firstname lastname fullname surname customer owner author holder contact recipient ",
    kPersonalNumberColumns =
        " phone mobile tel fax ssn iban card pan passport birth birthday birthdate dob zip "
        "postcode postal pin password ";

bool consists_of(std::string_view text, std::string_view signs, bool takes_letters) {
  return std::ranges::all_of(text, [&](unsigned char each) {
    return (takes_letters && std::isalpha(each) != 0) || signs.find(static_cast<char>(each)) != signs.npos;
  });
}

// "line_items" and "address2", but not "cus_8Hx2" or an e-mail address.
bool looks_like_identifier(std::string_view text) {
  if (!text.empty() && std::isdigit(static_cast<unsigned char>(text.back())) != 0) text.remove_suffix(1);
  return consists_of(text, "_-$(){}", true);
}

bool is_number_or_time(std::string_view text) {
  constexpr std::size_t kShortestPhone = 8;
  if (has_shape(text, kDateShape) || has_shape(text, "00:00"))
    return consists_of(text, "0123456789+-:. TZUC", false);
  if (!consists_of(text, "0123456789+-.,eE$", false)) return false;
  const bool is_phone = text.size() >= kShortestPhone && (text.starts_with('+') || text.starts_with('0')) &&
                        consists_of(text.substr(1), "0123456789", false);
  return !is_phone && (number_in(text) || amount_in(std::string(text)));
}

class TableSearch {
 public:
  TableSearch(const StorePlace& place, const PlaceInfo& info, const std::set<JobId>& known, OlderTexts& texts)
      : place_(place), info_(info), known_(known), texts_(texts) {}

  // A customer's row can name its latest payment, so only a key shows that a trial created the row.
  void add_row(std::string_view packed) {
    const auto cells = packed_cells(packed);
    bool is_touched = false;
    for (const auto& [column, value] : cells) {
      if (!names_payment(value)) continue;
      if (std::ranges::count(info_.key, column) > 0) return;
      is_touched = true;
    }
    constexpr std::size_t kMostCounted = 20'000, kLongestCounted = 200;
    for (const auto& [column, value] : cells) {
      if (is_touched && value.size() <= kLongestCounted && counts_.size() < kMostCounted) {
        ++counts_[{std::string(column), std::string(value)}];
      } else {
        add_cell(column, value);
      }
    }
  }

  // A value that many rows of earlier trials share is a constant of the consumer.
  void finish() {
    constexpr std::size_t kLeastOfConstant = 5;
    for (const auto& [cell, count] : counts_) {
      if (count < kLeastOfConstant) add_cell(cell.first, cell.second);
    }
  }

 private:
  struct Meaning {
    bool is_label = false, is_name = false, is_personal_number = false;
  };

  [[nodiscard]] bool names_payment(std::string_view value) const {
    const auto is_of_trial = [&](JobId id) {
      return known_.contains(id) || boost::contains(value, id_text(id)) ||
             boost::contains(value, fill_template("{uuid}", id)) ||
             boost::contains(value, fill_template("{objectid}", id));
    };
    return find_id(value, is_of_trial).has_value();
  }

  Meaning meaning_of(std::string_view column) {
    constexpr std::size_t kMostMeanings = 10'000;
    if (const auto known = meanings_.find(column); known != meanings_.end()) return known->second;
    const std::string name = info_.is_key_value && column == "value" ? place_.name : std::string(column);
    const Meaning meaning{
        has_word(name, kLabelColumns), has_word(name, kNameColumns),
        has_word(name, kPersonalNumberColumns) && role_of_column(place_, name) != ColumnRole::amount};
    if (meanings_.size() < kMostMeanings) meanings_.emplace(column, meaning);
    return meaning;
  }

  void add_cell(std::string_view column, std::string_view value) {
    if (!info_.is_key_value) {
      if (!meanings_.contains(column)) texts_.allow(column);
      meaning_of(column);
    } else if (column == "key") {
      return add_key(value);
    } else if (column != "member" && column != "value" && column != kExpiryColumn) {
      // The fields of one hash for all customers are their names.
      add_part_of_key(column, info_.is_stream || boost::contains(place_.name, "*"));
    }
    add_value(column, value);
  }

  void add_part_of_key(std::string_view part, bool is_name) {
    if (!looks_like_identifier(part) || !(is_name || belongs_to_library(place_) ||
                                          role_of_column({}, std::string(part)) != ColumnRole::unnamed))
      add_text("", part);
  }

  // The first part of a key says what it holds, and a later one whose it is.
  void add_key(std::string_view key) {
    std::size_t end =
        std::min(boost::contains(key, ":") ? key.find(':') : key.find_first_of("_-/|"), key.size());
    if (!boost::contains(key, ":") && boost::contains(key, "@")) end = key.size();
    add_part_of_key(key.substr(0, end), true);
    while (end < key.size()) {
      key.remove_prefix(end + 1);
      end = std::min(key.find(':'), key.size());
      add_part_of_key(key.substr(0, end), false);
    }
  }

  void add_value(std::string_view column, std::string_view value) {
    if (!value.starts_with('{') && !value.starts_with('[')) return add_text(column, value);
    const auto json = nlohmann::json::parse(value, nullptr, false);
    if (json.is_structured()) return add_members(column, json);
    std::vector<std::string> elements;  // of an array in PostgreSQL
    boost::split(elements, value, boost::is_any_of("{}[],"));
    for (const std::string& element : elements) add_text(column, element);
  }

  // A value can be nested too deeply for a recursion.
  void add_members(std::string_view column, const nlohmann::json& root) {
    for (std::vector open{std::pair(column, &root)}; !open.empty();) {
      const auto [name, value] = open.back();
      open.pop_back();
      if (value->is_string()) add_text(name, value->get_ref<const std::string&>());
      if (value->is_number() && meaning_of(name).is_personal_number) add_text(name, value->dump());
      if (!value->is_structured()) continue;
      for (auto member = value->begin(); member != value->end(); ++member) {
        if (value->is_object()) add_part_of_key(member.key(), true);
        open.emplace_back(value->is_object() ? std::string_view(member.key()) : name, &*member);
      }
    }
  }

  void add_text(std::string_view column, std::string_view text) {
    constexpr std::size_t kLongestLabel = 40, kShortestPersonalNumber = 4, kLongestName = 80;
    const Meaning meaning = meaning_of(column);
    if (is_number_or_time(text)) {
      // A date of birth is a phrase of three numbers, which OlderTexts takes only in another form.
      if (meaning.is_personal_number && text.size() >= kShortestPersonalNumber)
        texts_.add(boost::replace_all_copy(std::string(text.substr(0, text.find_first_of(" T"))), "-", " "));
    } else if (names_payment(text) ||
               (meaning.is_label && text.size() <= kLongestLabel && consists_of(text, "_-.:/", true))) {
      return;
    } else if (meaning.is_name && text.size() <= kLongestName && !boost::contains(text, "@")) {
      texts_.add_name(text);
    } else {
      texts_.add(text);
    }
  }

  const StorePlace& place_;
  const PlaceInfo& info_;
  const std::set<JobId>& known_;
  OlderTexts& texts_;
  std::map<std::string, Meaning, std::less<>> meanings_;               // by column
  std::map<std::pair<std::string, std::string>, std::size_t> counts_;  // of the cells in touched rows
};

}  // namespace

void add_private_texts(const StorePlace& place, const Table& table, const std::set<JobId>& known,
                       OlderTexts& texts) {
  if (!table.info.is_key_value) texts.allow(place.name);
  TableSearch search(place, table.info, known, texts);
  visit_rows(table, [&](std::string_view row) { search.add_row(row); });
  search.finish();
}

}  // namespace ackboard::trial
