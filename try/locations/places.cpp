#include "try/locations/places.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/guess/evidence.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

bool is_of_kind(const StoryLine& line, MomentKind kind) { return line.moment && line.moment->kind == kind; }

// The names that a place can stand for: "billing.orders.status" may end in a table or a column.
std::vector<StorePlace> tables_behind(const std::string& name) {
  std::vector<StorePlace> tables{{"", name}};
  for (std::size_t dot = name.find('.'); dot != name.npos; dot = name.find('.', dot + 1))
    tables.push_back({"", name.substr(0, dot)});
  return tables;
}

std::vector<StorePlace> changed_tables(const TrialRow& row) {
  const auto clue = row.clues.find(Clue::changed_place);
  return clue == row.clues.end() ? std::vector<StorePlace>() : tables_behind(clue->second);
}

bool writes_table(const StoryLine& line, const StorePlace& table) {
  if (is_of_kind(line, MomentKind::calling)) {
    const std::string name = line.request.substr(0, line.request.find(' '));
    const bool reads = is_resp_read(name) || is_among(name, " GetItem BatchGetItem Query Scan find ");
    const std::string words = boost::replace_all_copy(line.request, "/", " ");  // a path may end in its table
    return !reads && writes_to({Request::Kind::write, line.request + " " + words}, table);
  }
  const Query query = read_query(line.request);
  return is_of_kind(line, MomentKind::queried) && (query.writes || query.writes_unseen) &&
         writes_to({Request::Kind::write, query.writes ? statement_name(line.request) : line.request}, table);
}

std::string request_of(const StoryLine& line) {
  return line.request.empty() && is_of_kind(line, MomentKind::mailing) ? "the mail" : line.request;
}

class PlaceFinder {
 public:
  explicit PlaceFinder(std::vector<LocatedRun> runs) : runs_(std::move(runs)) {
    for (const LocatedRun& run : runs_) {
      for (const StoryLine& line : run.story) {
        if (!line.location.empty()) steps_.push_back(&line);
      }
    }
  }

  void add_to(TrialRow& row) const {
    if (row.outcome != Outcome::holds) locate_story(row);
    if (is_break(row.outcome)) add_effects(row);
    for (const TrialFault& fault : row.faults) {
      if (!is_extra(fault.action)) add_fault(row, fault.moment);
    }
  }

  // Adds the requests for the effects that are wrong without a fault.
  void add_wrong_effects(TrialRow& row, const std::map<std::string, std::string>& effects) const {
    locate_story(row);
    for (const auto& effect : effects) {
      if (effect.first == "mail" && row.outcome == Outcome::twice)
        add_effect(row, CodePlace::Role::repeated,
                   [](const StoryLine& line) { return is_of_kind(line, MomentKind::mailing); });
      const std::vector<StorePlace> tables = tables_behind(effect.first.substr(0, effect.first.find('[')));
      add_effect(row, CodePlace::Role::wrong, [&](const StoryLine& line) {
        return std::ranges::any_of(tables, [&](const StorePlace& each) {
          return is_of_kind(line, MomentKind::requested) ? line.request == each.name
                                                         : writes_table(line, each);
        });
      });
    }
  }

 private:
  // A line takes the location of the same line in the repeated run, or else of the only code that sends its
  // request. A run can go differently the second time, so the rest stay without one.
  void locate_story(TrialRow& row) const {
    std::multimap<std::string, const StoryLine*> repeated;
    if (const auto run = std::ranges::find(runs_, row.faults, &LocatedRun::faults); run != runs_.end()) {
      for (const StoryLine& line : run->story) repeated.emplace(line.text, &line);
    }
    for (StoryLine& line : row.story) {
      const auto [same, end] = repeated.equal_range(line.text);
      line.location = same != end ? same->second->location : only_sender_of(line);
      if (same != end) repeated.erase(same);
    }
  }

  [[nodiscard]] CodeLocation only_sender_of(const StoryLine& line) const {
    CodeLocation only;
    for (const StoryLine* const step : steps_) {
      if (line.request.empty() || step_key(*step) != step_key(line)) continue;
      if (!only.empty() && only.front() != step->location.front()) return {};
      if (only.empty()) only = step->location;
    }
    return only;
  }

  // If the payment sent some of the requests that fit, the others are the missing ones. Each starts at the
  // outermost frame that tells it from those.
  [[nodiscard]] std::vector<StoryLine> omitted_siblings(
      const TrialRow& row, const std::function<bool(const StoryLine&)>& fits) const {
    std::set<CodeLocation> sent;
    for (const StoryLine& line : row.story) {
      if (line.moment && !line.location.empty() && fits(line) &&
          std::ranges::count(row.broken_jobs, line.moment->job) > 0 &&
          std::ranges::count(row.faults, *line.moment, &TrialFault::moment) == 0)
        sent.insert(line.location);
    }
    std::vector<StoryLine> omitted;
    for (const StoryLine* const step : steps_) {
      if (sent.empty() || !fits(*step) || sent.contains(step->location)) continue;
      CodeLocation& frames = omitted.emplace_back(*step).location;
      const auto own = std::find_if(frames.rbegin(), frames.rend(), [&](const CodeLine& frame) {
        return std::ranges::count(*sent.begin(), frame) == 0;
      });
      if (own != frames.rend() && own != frames.rbegin()) frames.erase(frames.begin(), std::next(own).base());
    }
    return omitted;
  }

  // The harmed payment's own requests come first. One that it never sent is known from another payment or
  // run.
  void add_effect(TrialRow& row, CodePlace::Role role,
                  const std::function<bool(const StoryLine&)>& fits) const {
    constexpr std::size_t kMostEffects = 3;
    const std::size_t before = row.places.size();
    const auto add = [&](const StoryLine& line) {
      const auto is_same = [&](const CodePlace& each) {
        return each.location.front() == line.location.front();
      };
      if (!line.location.empty() && row.places.size() < kMostEffects && fits(line) &&
          std::ranges::none_of(row.places, is_same))
        row.places.push_back({role, request_of(line), "", line.location});
    };
    for (StoryLine& line : row.story) line.has_damage = line.has_damage || (line.moment && fits(line));
    if (role == CodePlace::Role::missing) std::ranges::for_each(omitted_siblings(row, fits), add);
    for (const StoryLine& line : row.story) {
      if (role != CodePlace::Role::missing && line.moment &&
          std::ranges::count(row.broken_jobs, line.moment->job) > 0)
        add(line);
    }
    if (row.places.size() > before) return;
    std::ranges::for_each(row.story, add);
    if (row.places.size() > before) return;
    for (const StoryLine* const step : steps_) add(*step);
  }

  void add_effects(TrialRow& row) const {
    using Role = CodePlace::Role;
    const auto role_of = [&](Harm repeated, Harm missing) {
      return row.harms.contains(repeated)  ? Role::repeated
             : row.harms.contains(missing) ? Role::missing
                                           : Role::wrong;
    };
    const auto has_any = [&](std::initializer_list<Harm> harms) {
      return std::ranges::any_of(harms, [&](Harm each) { return row.harms.contains(each); });
    };
    for (const auto& [clue, role] :
         {std::pair(Clue::unadded_job, Role::missing), std::pair(Clue::unchecked_update, Role::repeated)}) {
      if (const auto found = row.clues.find(clue); found != row.clues.end() && !found->second.empty())
        add_effect(row, role, [&](const StoryLine& line) { return line.request == found->second; });
    }
    if (has_any({Harm::duplicate_charge, Harm::missing_charge, Harm::wrong_charge, Harm::reversed_charge}))
      add_effect(row, role_of(Harm::duplicate_charge, Harm::missing_charge),
                 [&](const StoryLine& line) { return is_harmed_operation(row, line); });
    // A shared value that is too small has lost an update, which was written all the same.
    Role of_write = role_of(Harm::duplicate_effect, Harm::missing_effect);
    if (of_write == Role::missing && row.clues.contains(Clue::shared_value)) of_write = Role::wrong;
    const std::vector<StorePlace> tables = changed_tables(row);
    if (has_any({Harm::duplicate_effect, Harm::missing_effect, Harm::wrong_state, Harm::unpaid_effect}))
      add_effect(row, of_write, [&](const StoryLine& line) {
        return std::ranges::any_of(tables,
                                   [&](const StorePlace& table) { return writes_table(line, table); });
      });
    if (has_any({Harm::duplicate_mail, Harm::missing_mail}))
      add_effect(row, role_of(Harm::duplicate_mail, Harm::missing_mail),
                 [](const StoryLine& line) { return is_of_kind(line, MomentKind::mailing); });
    if (has_any({Harm::missing_message}))
      add_effect(row, Role::missing, [](const StoryLine& line) {
        return is_of_kind(line, MomentKind::published) || is_of_kind(line, MomentKind::unnamed_publish) ||
               (is_of_kind(line, MomentKind::calling) &&
                is_among(line.request.substr(0, line.request.find(' ')),
                         " Publish PublishBatch PutEvents SendMessage SendMessageBatch "));
      });
  }

  // The result names the operation, unless the consumer has only one.
  [[nodiscard]] bool is_harmed_operation(const TrialRow& row, const StoryLine& line) const {
    const auto is_named = [&](const StoryLine* step) {
      const std::string found = row.found + " ";
      return is_of_kind(*step, MomentKind::requested) &&
             (boost::contains(found, step->request + " ") || boost::contains(found, step->request + ","));
    };
    return is_of_kind(line, MomentKind::requested) &&
           (is_named(&line) || std::ranges::none_of(steps_, is_named));
  }

  // A fault at a response belongs to the request that the response answers.
  static void add_fault(TrialRow& row, const Moment& moment) {
    const auto hit =
        std::ranges::find_if(row.story, [&](const StoryLine& line) { return line.moment == moment; });
    if (hit == row.story.end() || moment.kind == MomentKind::delivered) return;
    auto sent = hit;
    const auto is_its_request = [&](const StoryLine& line) {
      return line.moment && line.moment->job == moment.job && line.crossing.to == hit->crossing.from &&
             (hit->request.empty() || line.request == hit->request);
    };
    if (hit->crossing.from >= Party::first_service && hit->location.empty() &&
        (moment.kind != MomentKind::written || hit->request.empty())) {
      while (sent != row.story.begin() && !is_its_request(*sent)) --sent;
      if (!is_its_request(*sent)) return;
    }
    CodePlace place{CodePlace::Role::fault, sent->location.empty() ? sent->request : request_of(*sent), "",
                    sent->location};
    if (is_of_kind(*sent, MomentKind::queried) || is_of_kind(*sent, MomentKind::unnamed_query) ||
        is_of_kind(*sent, MomentKind::unnamed_read))
      place.name = statement_name(place.request);
    if (is_of_kind(*sent, MomentKind::committing) && !place.request.empty()) {
      const std::size_t comma = place.request.find(',');
      place.name = place.request.substr(0, comma) + (comma == std::string::npos ? "" : ", ...");
      place.request.insert(0, "the commit of ");
    }
    if (!place.request.empty() || !place.location.empty()) row.places.push_back(std::move(place));
  }

  std::vector<LocatedRun> runs_;
  std::vector<const StoryLine*> steps_;  // the lines of `runs_` that have a location
};

}  // namespace

bool is_own_request(const StoryLine& line, const SourceKind& source) {
  const MomentKind point = step_key(line).first;
  return line.moment && !point_of(point, source).is_inbound && point != MomentKind::connecting &&
         (party_at(point) != Party::source || is_publish(point));
}

// Each step gets its index as its line, and add_places() chooses among them. A request that a payment sends
// twice can come from two lines, so it gets none.
std::vector<StoryLine> steps_to_locate(TrialAnswer answer, std::vector<StoryLine> story) {
  constexpr std::size_t kMostSteps = 4;
  std::erase_if(story, [&](const StoryLine& line) {
    return !line.moment || line.moment->job != 1 || !is_own_request(line, *answer.source);
  });
  for (std::uint32_t index = 0; index < story.size(); ++index) {
    if (std::ranges::count(story, step_key(story[index]), step_key) == 1)
      story[index].location = {{"", index}};
  }
  add_places(answer, {LocatedRun{{}, story}});
  std::vector<StoryLine> steps;
  std::set<std::uint32_t> taken;
  for (const Cause& cause : causes_of(answer)) {
    for (const CodePlace& place : cause.runs.front()->places) {
      if (!place.location.empty() && steps.size() < kMostSteps &&
          taken.insert(place.location.front().line).second)
        steps.push_back(story.at(place.location.front().line));
    }
  }
  return steps;
}

void add_places(TrialAnswer& answer, std::vector<LocatedRun> runs) {
  for (const LocatedRun& run : runs) {
    for (const StoryLine& line : run.story) {
      if (line.request == kAdviceOnLines && std::ranges::count(answer.notes, line.text) == 0 &&
          !causes_of(answer).empty())
        answer.notes.push_back(line.text);
    }
  }
  answer.located_runs = runs;
  const PlaceFinder finder(std::move(runs));
  finder.add_wrong_effects(answer.without_fault, answer.wrong_effects);
  for (TrialRow& row : answer.rows) finder.add_to(row);
  for (TrialRow& row : answer.pairs) finder.add_to(row);
  if (answer.crowd) finder.add_to(*answer.crowd);
}

}  // namespace ackboard::trial
