#include "try/sources/kafka/topics.hpp"

#include <boost/algorithm/string.hpp>
#include <charconv>

#include "io/text/quoted_text.hpp"

namespace ackboard::trial::kafka {

bool is_topic_name(const std::string& name) {
  constexpr std::size_t kLongest = 249;
  return !name.empty() && name.size() <= kLongest &&
         boost::all(name, boost::is_alnum() || boost::is_any_of("._-"));
}

Topics::Topics(const TrialOptions& options) : partitions{{options.setting("kafka"), kUsualPartitions}} {
  if (!is_topic_name(options.setting("kafka")))
    error =
        "--kafka takes the name of one topic, such as payments. Give an address with --broker "
        "kafka://HOST:PORT";
  const std::string given = options.setting("topics");
  std::vector<std::string> entries;
  boost::split(entries, given, boost::is_any_of(", "));
  std::erase(entries, "");
  for (const std::string& entry : entries) {
    const std::string name = entry.substr(0, entry.find(':'));
    std::int64_t& count = partitions[name] = name == entry ? kUsualPartitions : 0;
    const char* const end = entry.data() + entry.size();
    const bool is_read =
        name == entry || std::from_chars(entry.data() + name.size() + 1, end, count).ptr == end;
    if (!is_topic_name(name) || !is_read || count < 1 || count > kMostPartitions)
      error = "--topics has " + in_quotes(entry) + ", which is not NAME or NAME:PARTITIONS with 1 to " +
              std::to_string(kMostPartitions) + " partitions";
  }
}

}  // namespace ackboard::trial::kafka
