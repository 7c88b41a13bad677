#include "try/protection/host_names.hpp"

#include <sys/stat.h>

#include <boost/algorithm/string.hpp>
#include <sstream>

#include "io/files/embedded.hpp"
#include "try/process/preloads.hpp"
#include "try/services/mock/mocked_host.hpp"

namespace ackboard {
std::span<const EmbeddedFile> lookups_preload_files();
}

namespace ackboard::trial {

// A consumer may switch to another user.
HostNames::HostNames(const std::string& folder)
    : log_path_(write_trial_file(folder + kLookupLog, "")), log_(log_path_) {
  chmod(log_path_.c_str(), geteuid() == 0 ? 0622 : 0600);
#ifdef ACKBOARD_HAS_PRELOADS
  if (folder.find_first_of(" :") == std::string::npos)  // these separate the entries of LD_PRELOAD
    library_ = write_trial_file(folder + "/lookups.so", lookups_preload_files().front().text);
  chmod(library_.c_str(), 0755);
#endif
}

void HostNames::prepare(Launch& launch) const {
  if (library_.empty()) return;
  add_library(launch, library_);
  variable_of(launch, "ACKBOARD_LOOKUPS") = log_path_;
}

std::string HostNames::looked_up(const asio::ip::address& address) {
  log_.clear();
  for (std::string text, name; log_ >> text >> name;) {
    ErrorCode invalid;
    boost::trim_right_if(name, boost::is_any_of("."));
    if (is_host_name(name))
      latest_[unmapped_address(asio::ip::make_address(text, invalid))] = boost::to_lower_copy(name);
  }
  return latest_.contains(address) ? latest_.at(address) : "";
}

// A name can have other addresses later, so a miss looks it up again.
bool HostNames::has_address(const std::string& host, const asio::ip::address& address) {
  if (host == "localhost") return address.is_loopback() || address.is_unspecified();
  std::set<asio::ip::address>& known = resolved_[host];
  if (known.contains(address)) return true;
  asio::io_context io;
  ErrorCode unknown;
  for (const auto& each :
       tcp::resolver(io).resolve(boost::trim_copy_if(host, boost::is_any_of("[]")), "", unknown))
    known.insert(unmapped_address(each.endpoint().address()));
  return known.contains(address);
}

std::vector<std::string> HostNames::listed_for(const asio::ip::address& address) {
  std::vector<std::string> names;
  std::ifstream file("/etc/hosts");
  for (std::string line, word; std::getline(file, line);) {
    std::istringstream words(line.substr(0, line.find('#')));
    if (!(words >> word) || word != address.to_string()) continue;
    while (words >> word) names.push_back(boost::to_lower_copy(word));
  }
  return names;
}

}  // namespace ackboard::trial
