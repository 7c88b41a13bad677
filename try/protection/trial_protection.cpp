#include "try/protection/trial_protection.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <expected>
#include <format>

#include "try/process/program_parts.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/protection/connection_errors.hpp"
#include "try/protection/signal_rules.hpp"
#include "try/protection/store_gate.hpp"

namespace ackboard::trial {
namespace {

std::string unprotected_error(const std::string& reason) {
  return "Ackboard cannot protect your files and servers, because " + reason +
         ". To accept that risk, add --unprotected";
}

// Calls `visit` for each changed path that lies in no other.
void for_outermost(const std::set<std::string>& paths, const std::function<void(const std::string&)>& visit) {
  const auto has_changed_parent = [&](fs::path each) {
    while (each.has_relative_path()) {
      each = each.parent_path();
      if (paths.contains(each)) return true;
    }
    return false;
  };
  for (const std::string& path : paths) {
    if (!has_changed_parent(path)) visit(path);
  }
}

}  // namespace

TrialProtection::TrialProtection(TrialOptions options)
    : options_(std::move(options)), error_(check_requirements().error_or("")) {
  if (geteuid() == 0) chmod(guard_.folder().c_str(), 0711);  // the consumer may switch to another user
  remove_abandoned_trials();
  if (!error_.empty() || !options_.setting("unprotected").empty()) return;
  try {
    open_view();
    if (options_.protection != nullptr) options_.protection->copy_changes_to(*view_);
  } catch (const ViewError& error) {
    error_ = error.what();
  } catch (const fs::filesystem_error& error) {
    if (is_lack_of_room(error)) throw;
    error_ = "Ackboard cannot copy " + path_for_user(error.path1()) + " for the trial (" +
             error.code().message() + "). If this checkout is disposable, add --unprotected";
  }
}

std::expected<void, std::string> TrialProtection::check_requirements() const {
  if (!project_.error.empty()) return std::unexpected(project_.error);
  if (!temporary_folder_.error().empty()) return std::unexpected(temporary_folder_.error());
  if (auto checked = check_allowed_hosts(options_); !checked) return checked;
  const std::string kept = options_.setting("keep-files");
  if (!options_.setting("unprotected").empty()) {
    if (kept.empty()) return {};
    return std::unexpected(
        "with --unprotected, the files stay where your consumer writes them, so leave out --keep-files");
  }
  if (!kept.empty() && options_.reviews)
    return std::unexpected("a review runs several trials, so leave out --keep-files");
  if (std::error_code failed;
      !kept.empty() && entry_status(kept) && !(fs::is_directory(kept, failed) && fs::is_empty(kept, failed)))
    return std::unexpected("--keep-files overwrites nothing, so give it a new or empty folder instead of " +
                           kept);
  if (!options_.setting("start").empty())
    return std::unexpected(unprotected_error("it cannot watch a consumer of --start"));
  if (const auto checked = check_call_watch(); !checked)
    return std::unexpected(unprotected_error(checked.error()));
  const std::string program = options_.command.empty() ? "" : options_.command.front();
  if (gains_privileges(program_path(program), getpid()))
    return std::unexpected(unprotected_error(program + " needs privileges"));
  return {};
}

void TrialProtection::open_view() {
  const std::string folder = fs::canonical(guard_.folder());
  fs::create_directory(folder + "/tmp");
  chmod((folder + "/tmp").c_str(), geteuid() == 0 ? 01777 : 0700);
  parent_.emplace(guard_.folder());
  const std::set<std::string> ignored = ignored_by_git(project_.root, guard_);
  sources_ = source_files_of(project_, ignored, options_.command);
  view_ = overlay_view(project_, sources_, guard_);
  if (!view_) view_ = copy_view(project_, ignored, guard_, options_.interrupted);
  files_.emplace(*view_, guard_.folder());
}

bool TrialProtection::has_lacked_room() {
  has_lacked_room_ = has_lacked_room_ || is_disk_full(guard_.folder());
  if (files_ && !has_lacked_room_) files_->temporary_entries.confirm();
  return has_lacked_room_;
}

std::expected<void, std::string> TrialProtection::check_sources() const {
  for (const SourceFile& each : sources_) {
    if (!each.differs_from(each.path)) continue;
    const std::string own = view_->inside(each.path);
    if (each.differs_from(view_->reach(own)) && !files_->changed().contains(own))
      return std::unexpected(error_for_edit(each));
  }
  return {};
}

void TrialProtection::copy_changes_to(const View& other) const {
  for_outermost(files_->changed(), [&](const std::string& path) {
    const std::string there = other.inside(with_real_paths(path));
    if (!other.owns(there) || other.holds_mount(there)) return;
    fs::remove_all(other.reach(there));
    if (entry_status(view_->reach(path))) copy_tree(view_->reach(path), other.reach(there));
  });
}

// With a temporary folder of its own, each trial starts from the same files there too.
void TrialProtection::prepare(Launch& launch) const {
  for (const auto& [name, value] : telemetry_opt_outs()) {
    if (variable_of(launch, name).empty()) variable_of(launch, name) = value;
  }
  names_.prepare(launch);
  if (!view_) return;
  launch.environment.emplace(launch.environment.begin(), "TMPDIR", guard_.folder() + "/tmp");
  view_->prepare(launch);
}

Ruling TrialProtection::rule(const SystemCall& call, const Caller& caller) {
  using Kind = SystemCall::Kind;
  if (view_ && call.kind == Kind::hidden)
    return denied(unprotected_error("this system hides the calls of " + process_name(call.thread)));
  if (view_ && call.kind == Kind::exec && gains_privileges(call.program, call.thread))
    return denied(unprotected_error(caller.title() + " runs " + call.program + ", which needs privileges"));
  if (view_ && call.kind == Kind::signal) return rule_on_signal(call, caller, guard_);
  try {
    if (files_ && (call.kind == Kind::change_file || (call.kind == Kind::unix_socket && call.binds))) {
      if (Ruling ruling = files_->rule(call, caller); ruling.action != Ruling::Action::allow) return ruling;
    }
  } catch (const ViewError& error) {
    return denied(error.what());
  }
  return call.uses_socket() ? connections_.rule(call, caller) : Ruling{};
}

Ruling TrialProtection::enforce(SystemCallWatch& watch, const SystemCall& call, const Caller& caller) {
  Ruling ruling = rule(call, caller);
  if (ruling.action == Ruling::Action::allow) {
    RequestCheck check =
        ruling.peer == Ruling::Peer::named ? connections_.check_for(call, caller) : RequestCheck();
    if (!check.first_request_in) return ruling;
    const auto stop = [this, caller, group = getsid(call.thread)](const std::string& denial) {
      deny(denial);
      if (caller.stop) caller.stop(denial, group);
    };
    if (!caller.option.empty())
      advice_on_failed_command =
          "If it needs the database server's own TLS, add --allow-host with the server's HOST:PORT";
    connect_through({std::move(check), guard_.folder(), stop}, watch, call);
    return {.action = Ruling::Action::divert, .peer = ruling.peer};
  }
  if (ruling.action == Ruling::Action::divert) {
    sinks_.divert(watch, call, std::exchange(ruling.denial, ""));
    return ruling;
  }
  if (caller.option.empty() && call.kind == SystemCall::Kind::connect &&
      (runs_scripts(call.thread) || runtime_of(call.thread) == Runtime::go))
    traceable_ports_.insert(call.server.port());
  if (!ruling.denial.empty()) deny(ruling.denial, call.server.port());
  if (ruling.action == Ruling::Action::drop) watch.skip(call, call.sent.value_or(0));
  if (ruling.action == Ruling::Action::fail) watch.resume(call, ruling.error);
  return ruling;
}

void TrialProtection::deny(std::string error, std::uint16_t port) {
  if (denial_.error.empty())
    denial_ = {std::move(error), traceable_ports_.contains(port) ? port : std::uint16_t{0}};
}

std::string TrialProtection::deny_request(const std::string& authority) {
  deny(request_error(authority, options_));
  return denial_.error;
}

const Denial& TrialProtection::denial() {
  for (const auto& [port, error] : connections_.closed_ports) deny(error, port);
  deny(sinks_.take_denial());
  return denial_;
}

void TrialProtection::forget_denial() {
  denial_ = {};
  connections_.closed_ports.clear();
}

// A file outside the project keeps its whole path below the folder.
std::expected<void, std::string> TrialProtection::keep_files() const {
  const std::string folder = options_.setting("keep-files");
  if (folder.empty() || !files_) return {};
  try {
    fs::create_directories(folder);
    for_outermost(files_->changed(), [&](const std::string& path) {
      const std::string real = with_real_paths(path);
      const fs::path copy = folder + real.substr(is_within(real, project_.root) ? project_.root.size() : 0);
      if (!entry_status(view_->reach(path))) return;
      fs::create_directories(copy.parent_path());
      copy_tree(view_->reach(path), copy);
    });
    return {};
  } catch (const fs::filesystem_error& error) {
    return std::unexpected(std::format("cannot keep the files in {}: {}", folder, error.code().message()));
  }
}

}  // namespace ackboard::trial
