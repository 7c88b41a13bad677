// The protection of one attempt at a trial: its view of the project, and the rules for its files and
// connections.
#pragma once

#include <expected>

#include "try/protection/connection_rules.hpp"
#include "try/protection/datagram_sinks.hpp"
#include "try/protection/file_rules.hpp"

namespace ackboard::trial {

class TrialProtection : public Protection {
 public:
  // The view starts with the changes in that of TrialOptions::protection, if there is one.
  explicit TrialProtection(TrialOptions options);

  // Why the trial cannot begin. If it is not empty, nothing else works. The constructor throws if it cannot
  // write its own files.
  [[nodiscard]] const std::string& error() const { return error_; }

  [[nodiscard]] bool has_view() const override { return view_ != nullptr; }
  void prepare(Launch& launch) const override;
  Ruling enforce(SystemCallWatch& watch, const SystemCall& call, const Caller& caller) override;
  void add_trial_port(std::uint16_t port, bool is_isolated) override {
    connections_.add_trial_port(port, is_isolated);
  }
  std::string deny_request(const std::string& authority) override;
  const Denial& denial() override;
  void copy_changes_to(const View& other) const override;

  void forget_denial();
  // A folder that the view lacked, although it could be private. The trial must begin again with it among
  // TrialOptions::private_folders.
  [[nodiscard]] std::string missing_folder() const { return files_ ? files_->missing_folder : ""; }
  // Whether the disk has been full at any call. Call this often while the trial runs.
  bool has_lacked_room();
  // Fails if the consumer may have seen an edit of a source file.
  [[nodiscard]] std::expected<void, std::string> check_sources() const;
  // Copies the changed files to the folder of --keep-files.
  [[nodiscard]] std::expected<void, std::string> keep_files() const;

 private:
  [[nodiscard]] std::expected<void, std::string> check_requirements() const;
  void open_view();
  void deny(std::string error, std::uint16_t port = 0);
  Ruling rule(const SystemCall& call, const Caller& caller);

  const TrialOptions options_;
  const Project project_{options_};
  const TemporaryFolderChoice temporary_folder_{project_};
  const ProcessGuard guard_;
  std::optional<TrialFolderParent> parent_;  // a view shares only the guard's folder with Ackboard
  std::vector<SourceFile> sources_;
  bool has_lacked_room_ = false;
  HostNames names_{guard_.folder()};
  ConnectionRules connections_{options_, names_};
  DatagramSinks sinks_;
  std::unique_ptr<View> view_;  // null with --unprotected
  std::optional<FileRules> files_;
  std::string error_;
  Denial denial_;
  std::set<std::uint16_t> traceable_ports_;  // closed ones, see Denial::port
};

}  // namespace ackboard::trial
