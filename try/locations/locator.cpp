#include "try/locations/locator.hpp"

#include <filesystem>

#include "io/files/embedded.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/planner.hpp"
#include "try/locations/frames.hpp"
#include "try/locations/php_stack.hpp"
#include "try/process/preloads.hpp"
#include "try/process/view/view.hpp"
#include "try/services/sql/sql_text.hpp"
#include "try/services/sqlite/statement_log.hpp"
#include "try/verdict.hpp"

namespace ackboard {

// Each has one file of try/locations/preloads.
std::span<const EmbeddedFile> node_location_files();
std::span<const EmbeddedFile> python_location_files();
std::span<const EmbeddedFile> ruby_location_files();

namespace trial {
namespace {

// A blocking read of a queue names no job, so only its response has a line in the trace.
bool answers_untraced_request(const StoryLine& response, const Run& run) {
  return response.moment && !response.request.empty() && party_at(response.moment->kind) != Party::source &&
         std::ranges::none_of(run.story, [&](const StoryLine& line) {
           return line.moment && line.moment->kind != response.moment->kind &&
                  line.moment->job == response.moment->job && line.request == response.request;
         });
}

// Whether the run never got to one of the requests of the run without faults.
bool lacks_usual_request(const Run& run, const Run& usual, const SourceKind& source) {
  return std::ranges::any_of(usual.story, [&](const StoryLine& line) {
    return is_own_request(line, source) && std::ranges::count(run.story, step_key(line), step_key) == 0;
  });
}

class SourceLines {
 public:
  // The line with its neighbors, where a call's receiver and arguments are.
  const std::string& around(const CodeLine& frame) {
    constexpr std::uint32_t kNeighbors = 2;
    const auto [known, is_new] = texts_.try_emplace(frame);
    std::error_code missing;
    if (!is_new || !std::filesystem::is_regular_file(path_in_view(frame.file), missing)) return known->second;
    std::ifstream file(path_in_view(frame.file));
    std::string line;
    for (std::uint32_t number = 1; number <= frame.line + kNeighbors && std::getline(file, line); ++number) {
      if (number == frame.line && line.size() > kLongestWritten) minified_.insert(frame);
      if (number + kNeighbors >= frame.line) known->second.append(line, 0, kLongestWritten) += '\n';
    }
    return known->second;
  }

  bool is_minified(const CodeLine& frame) {
    around(frame);
    return minified_.contains(frame);
  }

 private:
  static constexpr std::size_t kLongestWritten = 500;
  std::map<CodeLine, std::string> texts_;
  std::set<CodeLine> minified_;
};

}  // namespace

Locator::Locator(const SourceContext& context) : SourceContext(context) {
  if (!options.locates) return;
  injector.on_event = [this](StoryLine& line, const Connection& connection) { locate(line, connection); };
  injector.on_resume = [this] {
    read_log();
    if (log_) log_->rewind_sqlite(last_sqlite_);
  };
  supervisor.before_launch = [this](Consumer& consumer) { add_preloads(consumer); };
}

std::vector<FaultSchedule> Locator::schedules(const History& judged) {
  constexpr std::size_t kMostRuns = 3;
  std::vector<FaultSchedule> schedules;
  if (!has_preload_ && !has_php_ && runtime_ == Runtime::other) return schedules;
  TrialAnswer answer = check_history(options, judged);
  if (!failures_of(answer).empty()) add_untested(options, judged, answer);  // for the report's order of rows
  if (runtime_ == Runtime::go && !has_preload_) {
    wanted_ = steps_to_locate(answer, judged.fault_free().story);
    schedules.resize(wanted_.size(), {workload_of(WorkloadKind::plain, 1)});
    return schedules;
  }
  bool needs_plain_run = false;
  const Run* needed_reference = nullptr;  // it has the requests of a payment's other messages too
  for (const Cause& cause : causes_of(answer)) {
    // A concurrent run has no trace, but a run without faults sends the same requests.
    FaultSchedule schedule{workload_of(WorkloadKind::plain, options.jobs_per_run())};
    for (const Run& run : finished_runs(judged)) {
      if (!run.is_serial() || run.faults != cause.runs.front()->faults) continue;
      schedule = static_cast<const FaultSchedule&>(run);
      if (needed_reference == nullptr && run.reference > 0 &&
          lacks_usual_request(run, judged.runs.at(run.reference), *answer.source))
        needed_reference = &judged.runs.at(run.reference);
      needs_plain_run = needs_plain_run || lacks_usual_request(run, judged.fault_free(), *answer.source);
    }
    schedule.awaits_rows = false;
    if (schedules.size() < kMostRuns) schedules.push_back(std::move(schedule));
  }
  if (needed_reference != nullptr) schedules.push_back(static_cast<const FaultSchedule&>(*needed_reference));
  if (needs_plain_run || (schedules.empty() && !answer.wrong_effects.empty() && !options.reviews))
    schedules.push_back(
        {workload_of(WorkloadKind::plain, answer.without_fault.outcome == Outcome::twice ? 2 : 1)});
  return schedules;
}

void Locator::open_log() {
  const std::string path = write_trial_file(folder + "/locations.log", "");
  file_ = std::ifstream(path, std::ios::binary | std::ios::ate);
  log_.emplace(std::filesystem::current_path());
}

// Go's own resolver would hide the host's name.
void Locator::trace_connections() {
  open_log();
  supervisor.before_launch = [this](Consumer& consumer) {
    add_preloads(consumer);
    consumer.prefixes["GODEBUG"] += "netdns=cgo,";
  };
}

std::optional<CodeLine> Locator::line_of_connection(std::uint16_t port) {
  read_log();
  for (const std::uint16_t each : {port, kUnknownPort}) {
    const CodeLocation stack = log_->take({0, each}, "");
    const auto own = std::ranges::find_if_not(stack, is_library_frame);
    if (own != stack.end()) return *own;
  }
  return std::nullopt;
}

void Locator::begin_run() {
  open_log();
  dumps_ = 0;
  if (!has_preload_ && runtime_ != Runtime::other)
    injector.while_held = std::bind_front(&Locator::locate_by_dump, this);
  loop.spawn(end_when_silent(runs_.size()));
}

void Locator::end_run() {
  injector.while_held = nullptr;
  read_log();
  const Run& run = history.runs.back();
  LocatedRun& located = runs_.emplace_back(LocatedRun{run.faults, run.story});
  if (!log_) return;
  for (const LocationLog::Record& statement : log_->sqlite_statements())
    located.story.push_back({.text = "",
                             .moment = Moment{MomentKind::queried},
                             .request = statement_summary(statement.text),
                             .location = statement.location});
  log_.reset();
}

std::string Locator::advice_on_missing_lines() const {
  if (!options.locates) return "";
  if (!has_preload_ && !has_php_ && runtime_ == Runtime::other)
    return inspected_points_.empty() && options.setting("start").empty()
               ? ""
               : "A failure gets its line of code only if the command after -- runs Node, Python, Ruby, Go, "
                 "a JVM or a PHP without thread safety. Search your code for the request instead.";
  std::set<MomentKind> seen, located;
  for (const LocatedRun& run : runs_) {
    for (const StoryLine& line : run.story) {
      if (line.moment && !line.request.empty()) seen.insert(line.moment->kind);
      if (line.moment && !line.location.empty()) located.insert(line.moment->kind);
    }
  }
  if (has_php_ && located.empty())
    return seen.empty() ? ""
                        : "No line of code was found. PHP must run as the same user as Ackboard, and must "
                          "not use an event loop.";
  if (!has_preload_)
    return runtime_ == Runtime::jvm && !seen.empty() && located.empty()
               ? "No thread of your code was waiting for these requests, so they have no line. For a JVM, "
                 "run Ackboard in a folder that contains the sources."
               : "";
  if (!has_records_)
    return seen.empty()
               ? ""
               : "No line of code was found. Your command must pass NODE_OPTIONS, PYTHONPATH, RUBYOPT and "
                 "RUBYLIB on to your consumer, and its clients must not send from native code.";
  if (seen.contains(MomentKind::queried) && !located.contains(MomentKind::queried))
    return "The SQL has no line of code, because native code or another process sends it. A driver in "
           "JavaScript, Python or Ruby gives one, such as a driver adapter of Prisma.";
  return !seen.empty() && located.empty()
             ? "No line of code was found, because only a library's code sent these requests."
             : "";
}

std::vector<LocatedRun> Locator::runs() const {
  std::vector<LocatedRun> chosen = runs_;
  SourceLines sources;
  choose_frames(
      chosen, [&](const CodeLine& frame) { return sources.around(frame); }, options.command);
  std::string advice = advice_on_missing_lines();
  for (const LocatedRun& run : chosen) {
    for (const StoryLine& line : run.story) {
      if (advice.empty() && !line.request.empty() && !line.location.empty() &&
          sources.is_minified(line.location.front()))
        advice =
            line.location.front().file +
            " is minified and has no source map. For the lines of your source, build with source maps (in "
            "Next.js: experimental.serverSourceMaps).";
    }
  }
  if (!advice.empty()) chosen.emplace_back().story.push_back({.text = advice, .request = kAdviceOnLines});
  return chosen;
}

// The verdict is known, so this run need not wait for a lease or for missing work.
Task<> Locator::end_when_silent(std::size_t located_runs) {
  const std::size_t earlier_runs = history.runs.size();
  Elapsed event_at = loop.now();
  for (std::size_t events = 0; runs_.size() == located_runs;) {
    Run& run = history.runs.back();
    const ConsumerPointer consumer = supervisor.current();
    const bool is_starting =
        !consumer || consumer->is_dead || consumer->last_job == nullptr || consumer->start.is_loading;
    if (std::exchange(events, run.progress()) != run.progress() || is_starting) event_at = loop.now();
    if (run.index == earlier_runs && run.has_hit() && loop.since(event_at) > Timeouts::kIdleLimit) {
      run.is_stuck = true;
      loop.notify();
    }
    co_await loop.sleep(Timeouts::kPoll);
  }
}

void Locator::add_preloads(Consumer& consumer) const {
  if (!log_) return;
  if (!options.setting("webhook").empty() && options.setting("worker").empty())
    consumer.variables["ACKBOARD_IS_ENDPOINT"] = "1";
  add_sqlite_patches(consumer, folder);
  add_preload(consumer, folder, "locate.rb", ruby_location_files().front().text);
  add_preload(consumer, folder, "locate.cjs", node_location_files().front().text);
  add_preload(consumer, folder, "locate.py", python_location_files().front().text);
}

void Locator::read_log() {
  std::array<char, 4'096> bytes{};
  for (file_.clear(); log_ && file_;) {
    file_.read(bytes.data(), bytes.size());
    log_->add({bytes.data(), static_cast<std::size_t>(file_.gcount())});
    has_records_ = has_records_ || file_.gcount() > 0;
  }
}

void Locator::locate(StoryLine& line, const Connection& connection) {
  const MomentKind point = line.moment.value_or(Moment{}).kind;
  const bool is_sqlite = is_sqlite_write(point) || point == MomentKind::written;
  const bool is_response = !is_sqlite && point_of(point, source_of(options)).is_inbound;
  if (point == MomentKind::connecting ||
      (is_response && !answers_untraced_request(line, history.runs.back())))
    return;
  // The process that sends a request may be a child of any launcher, or a worker in another language.
  if (!has_preload_ && history.runs.size() == 1 && !connection.consumer->is_external() &&
      inspected_points_.insert(point).second) {
    const pid_t process = connection.process();
    if (runtime_ == Runtime::other) runtime_ = runtime_of(process);
    const std::vector<pid_t> senders =
        process > 0 ? std::vector{process} : processes_of(connection.consumer->group);
    has_php_ =
        has_php_ || std::ranges::any_of(senders, [](pid_t each) { return PhpStack::of(each).has_value(); });
    has_preload_ = runs_scripts(process) ||
                   (runtime_ == Runtime::other && !has_php_ &&
                    std::ranges::any_of(main_processes(connection.consumer->group), runs_scripts));
  }
  if (!log_) return;
  read_log();
  ErrorCode closed;
  const SocketPorts sender{connection.socket.remote_endpoint(closed).port(),
                           connection.socket.local_endpoint(closed).port()};
  if (is_sqlite) {
    line.location = log_->take({}, "");
    if (!history.runs.back().is_duplicating) last_sqlite_ = line.location;
  } else if (sender.first != 0) {
    // The request of a commit lists earlier statements, whose words would mislead the search.
    line.location = log_->take(sender, point == MomentKind::committing ? "commit" : line.request);
  }
  if (has_php_ && line.location.empty()) line.location = locate_in_php(line, connection);
}

// The request is held, so its sender is still in the call. SQLite has no socket that would tell which process
// that is.
CodeLocation Locator::locate_in_php(const StoryLine& line, const Connection& connection) const {
  const bool has_socket = connection.socket.is_open();
  const MomentKind point = step_key(line).first;
  if (party_at(point) == Party::source && !is_publish(point)) return {};
  std::vector<PhpStack> stacks;
  for (const pid_t process :
       has_socket ? std::vector{connection.process()} : processes_of(connection.consumer->group)) {
    if (const std::optional<PhpStack> stack = PhpStack::of(process)) stacks.push_back(*stack);
  }
  CodeLocation only;
  for (const PhpStack& stack : stacks) {
    CodeLocation lines = stack.read(!has_socket);
    if (!only.empty() && !lines.empty()) return {};
    if (!lines.empty()) only = std::move(lines);
  }
  return only;
}

Task<> Locator::locate_by_dump(Run& run, ConnectionPointer connection) {
  constexpr std::size_t kMostDumps = 100;
  const std::size_t index = run.story.size() - 1;
  if (!is_own_request(run.story[index], source_of(options)) || dumps_ == kMostDumps) co_return;
  const bool is_go = runtime_ == Runtime::go;
  if (is_go && (dumps_ > 0 || step_key(run.story[index]) != step_key(wanted_.at(runs_.size())))) co_return;
  ++dumps_;
  const CodeLocation location = co_await stacks_.sender_on(connection);
  run.story[index].location = location;
  // A job must not stay in a queue on the user's server.
  if (is_go && (!source_has(options, SourceProperty::hides_deliveries) || waiter.skipper.is_on()))
    run.is_stuck = true;
  loop.notify();
}

}  // namespace trial
}  // namespace ackboard
