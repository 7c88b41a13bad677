#include "try/services/mongodb/mongo_statement.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/values.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

using Clauses = std::vector<std::string>;

std::string mongo_name(const std::string& name) {
  const bool is_plain = !name.empty() && boost::all(name, boost::is_alnum() || boost::is_any_of("_")) &&
                        std::isdigit(static_cast<unsigned char>(name.front())) == 0;
  return is_plain ? name : '"' + boost::erase_all_copy(name.substr(0, 255), "\"") + '"';
}

std::string mongo_literal(const Fields& value) {
  if (value.is_structured()) return "'...'";
  if (!value.is_string()) return json_text(value);
  return "'" + boost::replace_all_copy(boost::erase_all_copy(plain_text(value), "\\"), "'", "''") + "'";
}

// Adds the assignments of an update document, or of each stage of a pipeline.
void add_assignments(const Fields& update, Clauses& all) {
  for (const auto& step : update.items()) {
    const std::string& verb = step.key();
    if (update.is_array()) {
      add_assignments(step.value(), all);
    } else if (!verb.starts_with('$')) {
      all.push_back(mongo_name(verb) + " = " + mongo_literal(step.value()));
    } else {
      for (const auto& field : step.value().items()) {
        const std::string name = mongo_name(field.key());
        const std::string how = verb == "$set"   ? ""
                                : verb == "$inc" ? name + " + "
                                                 : mongo_name(verb.substr(1)) + " ";
        all.push_back((name + " = ").append(how) + mongo_literal(field.value()));
      }
    }
  }
}

std::string insert_statement(const std::string& table, const Fields& document) {
  Clauses names, values;
  for (const auto& field : document.items()) {
    names.push_back(mongo_name(field.key()));
    values.push_back(mongo_literal(field.value()));
  }
  return "insert into " + table + " (" + boost::join(names, ", ") + ") values (" + boost::join(values, ", ") +
         ")";
}

class MongoDescriber {
 public:
  MongoDescriber(const MongoMessage& command, const std::string& database, std::int64_t now_s)
      : name_(command.name), fields_(command.fields), database_(database), now_s_(now_s) {}

  [[nodiscard]] std::string statement() const {
    const std::string table = table_of(text_at(fields_, name_ == "getMore" ? "collection" : name_));
    if (is_among(name_, " find count distinct getMore "))
      return "select * from " + table + where(field_at(fields_, name_ == "find" ? "filter" : "query"));
    if (name_ == "aggregate") return aggregation(table);
    if (boost::iequals(name_, "findAndModify"))
      return change(table, fields_, "query", "update") + " returning *";
    if (name_ == "insert")
      return each_of("documents", [&](const Fields& each) { return insert_statement(table, each); });
    if (name_ == "update" || name_ == "delete")
      return each_of(name_ + "s", [&](const Fields& each) { return change(table, each, "q", "u"); });
    if (name_ == "bulkWrite") return each_of("ops", [&](const Fields& each) { return bulk_operation(each); });
    return "";
  }

 private:
  [[nodiscard]] std::string table_of(const std::string& collection, std::string database = "") const {
    if (database.empty()) database = text_at(fields_, "$db");
    return (database == database_ ? "" : mongo_name(database) + ".") + mongo_name(collection);
  }

  // Of the entries that differ only in their values, the first stands for all.
  [[nodiscard]] std::string each_of(const std::string& list,
                                    const std::function<std::string(const Fields&)>& describe) const {
    constexpr std::size_t kMostForms = 20;
    Clauses all, forms;
    for (const Fields& entry : field_at(fields_, list)) {
      const std::string text = describe(entry), form = without_values(text);
      if (std::ranges::count(forms, form) > 0) continue;
      forms.push_back(form);
      all.push_back(text);
      if (all.size() == kMostForms) break;
    }
    return boost::join(all, "; ");
  }

  // The consumer reads the clock itself, so only the value shows that a bound is the present or an age.
  [[nodiscard]] std::string bound(const Fields& value) const {
    constexpr double kLongestTransitSeconds = 2;
    const double age = static_cast<double>(now_s_) - time_in(plain_text(value), now_s_).value_or(0);
    if (std::abs(age) > kDaySeconds) return mongo_literal(value);
    return age < kLongestTransitSeconds ? "now()"
                                        : "now() - interval '" + number_text(std::round(age)) + " seconds'";
  }

  [[nodiscard]] std::string comparison(const std::string& sign, const Fields& value) const {
    if (is_among(sign, " $lt $lte $gt $gte "))
      return std::string(sign[1] == 'l' ? " <" : " >") + (sign.ends_with('e') ? "= " : " ") + bound(value);
    const std::string word = sign == "$eq"   ? "="
                             : sign == "$ne" ? "!="
                                             : mongo_name(boost::erase_first_copy(sign, "$"));
    return " " + word + " " + mongo_literal(value);
  }

  [[nodiscard]] std::string condition(const Fields& filter) const {
    Clauses all;
    for (const auto& field : filter.items()) {
      const Fields& value = field.value();
      if (field.key() == "$or" || field.key() == "$and") {
        Clauses parts;
        for (const Fields& each : value) parts.push_back(condition(each));
        all.push_back("(" + boost::join(parts, " " + field.key().substr(1) + " ") + ")");
      } else if (value.is_object() && !value.empty() && value.begin().key().starts_with('$')) {
        for (const auto& each : value.items())
          all.push_back(mongo_name(field.key()) + comparison(each.key(), each.value()));
      } else {
        all.push_back(mongo_name(field.key()) + comparison("$eq", value));
      }
    }
    return boost::join(all, " and ");
  }

  [[nodiscard]] std::string where(const Fields& filter) const {
    return filter.empty() ? "" : " where " + condition(filter);
  }

  [[nodiscard]] std::string change(const std::string& table, const Fields& entry, const char* filter,
                                   const char* update) const {
    if (!entry.contains(update)) return "delete from " + table + where(field_at(entry, filter));
    Clauses assignments;
    add_assignments(field_at(entry, update), assignments);
    return "update " + table + " set " + boost::join(assignments, ", ") + where(field_at(entry, filter)) +
           (field_at(entry, "upsert") == true ? " upsert" : "");
  }

  [[nodiscard]] std::string bulk_operation(const Fields& entry) const {
    const Fields& spaces = field_at(fields_, "nsInfo");
    const Fields& index = field_at(entry, entry.contains("insert")   ? "insert"
                                          : entry.contains("update") ? "update"
                                                                     : "delete");
    if (!spaces.is_array() || !index.is_number_integer() || index.get<std::size_t>() >= spaces.size())
      return "";
    const std::string space = text_at(spaces.at(index.get<std::size_t>()), "ns");
    const std::string table = table_of(space.substr(space.find('.') + 1), space.substr(0, space.find('.')));
    return entry.contains("insert") ? insert_statement(table, field_at(entry, "document"))
                                    : change(table, entry, "filter", "updateMods");
  }

  [[nodiscard]] std::string aggregation(const std::string& table) const {
    const Fields& stages = field_at(fields_, "pipeline");
    std::string query = "select * from " + table;
    if (stages.empty()) return query;
    query += where(field_at(stages.front(), "$match"));
    const Fields& output = field_at(stages.back(), stages.back().contains("$out") ? "$out" : "$merge");
    const Fields& target = output.contains("into") ? field_at(output, "into") : output;
    if (target.is_null()) return query;
    return "merge into " +
           table_of(target.is_object() ? text_at(target, "coll") : plain_text(target),
                    text_at(target, "db")) +
           " " + query;
  }

  const std::string& name_;
  const Fields& fields_;
  const std::string& database_;
  std::int64_t now_s_;
};

}  // namespace

std::string mongo_statement(const MongoMessage& command, const std::string& database, std::int64_t now_s) {
  return MongoDescriber(command, database, now_s).statement();
}

}  // namespace ackboard::trial
