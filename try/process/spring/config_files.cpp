#include "try/process/spring/config_files.hpp"

#include <yaml.h>

#include <boost/algorithm/string.hpp>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "try/core/limits.hpp"
#include "try/process/spring/jar_file.hpp"

namespace ackboard::trial {
namespace {

using ConfigPath = std::filesystem::path;

std::vector<Variables> property_documents(const std::string& text) {
  std::vector<Variables> documents(1);
  std::istringstream lines(text);
  for (std::string line, next; std::getline(lines, line);) {
    boost::trim(line);
    if (line == "#---" || line == "!---") documents.emplace_back();
    if (line.empty() || line.front() == '#' || line.front() == '!') continue;
    while (line.ends_with('\\') && std::getline(lines, next)) line += boost::trim_copy(next);
    std::erase(line, '\\');
    const std::size_t end = std::min(line.size(), line.find_first_of("=: \t"));
    documents.back()[line.substr(0, end)] =
        boost::trim_left_copy_if(line.substr(end), boost::is_any_of("=: \t"));
  }
  return documents;
}

// An alias can lead back to its own node, so `budget` bounds the work.
void flatten_yaml(yaml_document_t& document, int index, const std::string& key, Variables& properties,
                  int& budget) {
  const yaml_node_t* const node = yaml_document_get_node(&document, index);
  const auto text_of = [](const yaml_node_t* each) {
    return std::string(each->type == YAML_SCALAR_NODE ? reinterpret_cast<const char*>(each->data.scalar.value)
                                                      : "");
  };
  if (node == nullptr || --budget < 0) return;
  if (node->type == YAML_SCALAR_NODE) {
    std::string& value = properties[key];
    value += (value.empty() ? "" : ",") + text_of(node);
  } else if (node->type == YAML_SEQUENCE_NODE) {
    for (const int item : std::span(node->data.sequence.items.start, node->data.sequence.items.top))
      flatten_yaml(document, item, key, properties, budget);
  } else {
    for (const yaml_node_pair_t& pair :
         std::span(node->data.mapping.pairs.start, node->data.mapping.pairs.top)) {
      const std::string name = text_of(yaml_document_get_node(&document, pair.key));
      const std::string inner = name == "<<" ? key : (key.empty() ? "" : key + ".").append(name);
      properties.erase(inner);
      flatten_yaml(document, pair.value, inner, properties, budget);
    }
  }
}

// Maven replaces @name@ when it copies the file. YAML has no value that starts with that sign.
std::vector<Variables> yaml_documents(std::string text) {
  constexpr int kMostNodes = 4'000;
  boost::replace_all(text, ": @", ": ");
  std::vector<Variables> documents;
  yaml_parser_t parser;
  if (yaml_parser_initialize(&parser) == 0) throw std::bad_alloc();
  yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
  yaml_document_t document;
  for (bool goes_on = true; goes_on && yaml_parser_load(&parser, &document) != 0;
       yaml_document_delete(&document)) {
    int budget = kMostNodes;
    goes_on = yaml_document_get_root_node(&document) != nullptr;
    if (goes_on) flatten_yaml(document, 1, "", documents.emplace_back(), budget);
  }
  yaml_parser_delete(&parser);
  return documents;
}

bool has_config_format(const ConfigPath& file) {
  return file.extension() == ".properties" || file.extension() == ".yml" || file.extension() == ".yaml";
}

bool is_application_file(const ConfigPath& file) {
  return has_config_format(file) && (file.stem().string() + "-").starts_with("application-");
}

std::set<ConfigPath> paths_in_folder(const ConfigPath& folder) {
  std::set<ConfigPath> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator each(folder, error), end; !error && each != end;
       each.increment(error))
    paths.insert(each->path());
  return paths;
}

struct ConfigSearch {
  std::vector<SpringDocument> documents;

  void add_file(const ConfigPath& file, const std::string& text, const std::string& profile) {
    if (text.size() > limits::kJsonOption.most) return;
    for (Variables& each :
         file.extension() == ".properties" ? property_documents(text) : yaml_documents(text))
      documents.push_back({profile, std::move(each)});
  }

  // `place` is a jar or a folder.
  void add_place(const ConfigPath& place) {
    std::map<std::string, std::string> files;
    if (place.extension() == ".jar" || place.extension() == ".war")
      files = files_in_jar(place, is_application_file);
    for (const ConfigPath& folder : {place, place / "config"}) {
      for (const ConfigPath& file : paths_in_folder(folder)) {
        if (is_application_file(file)) files[file] = read_whole_file(file).value_or("");
      }
    }
    for (const bool is_for_profile : {false, true}) {
      for (const auto& [file, text] : files) {
        const std::string stem = ConfigPath(file).stem();
        if ((stem != "application") == is_for_profile)
          add_file(file, text, is_for_profile ? stem.substr(stem.find('-') + 1) : "");
      }
    }
  }

  void add_project(const ConfigPath& folder) {
    add_place(folder / "src/main/resources");
    for (const char* const output : {"target", "build/libs", "."}) {
      for (const ConfigPath& file : paths_in_folder(folder / output)) {
        if (documents.empty() && file.extension() == ".jar") add_place(file);
      }
    }
  }
};

std::vector<std::string> split_at_any(const std::string& text, const char* signs) {
  std::vector<std::string> words;
  boost::split(words, text, boost::is_any_of(signs));
  std::erase(words, "");
  return words;
}

}  // namespace

std::vector<std::string> launch_words(const TrialOptions& options) {
  Variables given = given_variables(options);
  return split_at_any(given["JAVA_TOOL_OPTIONS"] + " " + given["JAVA_OPTS"] + " " +
                          boost::join(options.command, " ") + " " + options.setting("start"),
                      " \t\n\"';");
}

std::vector<SpringDocument> spring_documents(const TrialOptions& options) {
  const std::vector<std::string> words = launch_words(options);
  std::vector<std::string> paths = split_at_any(boost::join(words, ":"), ":");
  paths.insert(paths.end(), options.command.begin(), options.command.end());  // a path may have spaces
  ConfigSearch search;
  for (const std::string& path : paths) {
    if (search.documents.empty() && !path.empty()) search.add_place(path);
  }
  paths.emplace_back(".");
  for (const std::string& path : paths) {
    if (search.documents.empty() && !path.empty()) search.add_project(path);
  }
  search.add_place(".");
  Variables given = given_variables(options);
  std::string locations;
  for (const auto& [name, value] : given) {
    if (name.starts_with("SPRING_CONFIG_")) locations += "," + value;
  }
  for (const std::string& word : words) {
    if (boost::contains(word, "spring.config.")) locations += "," + word;
  }
  for (const std::string& path : split_at_any(locations, ",:=")) {
    search.add_place(path);
    if (has_config_format(path)) search.add_file(path, read_whole_file(path).value_or(""), "");
  }
  return std::move(search.documents);
}

}  // namespace ackboard::trial
