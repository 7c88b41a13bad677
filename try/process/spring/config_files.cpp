#include "try/process/spring/config_files.hpp"

#include <yaml.h>

#include <boost/algorithm/string.hpp>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "try/core/limits.hpp"
#include "try/process/spring/jar_file.hpp"
#include "try/process/spring/properties.hpp"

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

// A later format outranks an earlier one.
constexpr std::array<std::string_view, 3> kConfigFormats{".yaml", ".yml", ".properties"};

std::ptrdiff_t config_format_rank(const ConfigPath& file) {
  return std::ranges::find(kConfigFormats, file.extension().string()) - kConfigFormats.begin();
}

bool has_config_format(const ConfigPath& file) {
  return config_format_rank(file) < std::ssize(kConfigFormats);
}

bool is_java_archive(const ConfigPath& place) {
  return place.extension() == ".jar" || place.extension() == ".war";
}

std::vector<std::string> split_at_any(const std::string& text, const char* signs) {
  std::vector<std::string> words;
  boost::split(words, text, boost::is_any_of(signs));
  std::erase(words, "");
  return words;
}

std::set<ConfigPath> paths_in_folder(const ConfigPath& folder) {
  std::set<ConfigPath> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator each(folder, error), end; !error && each != end;
       each.increment(error))
    paths.insert(each->path());
  return paths;
}

struct SpringFile {
  ConfigPath jar, path;  // the jar is empty for a file on disk
  std::string text, profile;
  ConfigPath format = path;  // has the extension that tells how to read it
};

struct ConfigSearch {
  Variables environment;
  std::vector<std::string> words;
  std::vector<std::string> names = split_at_any(resolved("${spring.config.name:application}"), ", ");
  std::vector<SpringDocument> documents{};
  ConfigPath class_path{};  // the first place with documents
  int imports_left = 200;
  std::set<ConfigPath> importers{};  // imports may form a cycle

  [[nodiscard]] std::string resolved(const std::string& text) const {
    const SpringDocument document{"", {{"ackboard.text", text}}};
    return SpringProperties({document}, environment, words).value_of("ackboard.text");
  }

  // An imported file outranks the document that imports it, and counts under the same profiles.
  void add_file(const SpringFile& file) {
    const ConfigPath identity = (file.jar / file.path).lexically_normal();
    if (file.text.size() > limits::kJsonOption.most || !importers.insert(identity).second) return;
    for (const Variables& each : file.format.extension() == ".properties" ? property_documents(file.text)
                                                                          : yaml_documents(file.text)) {
      documents.push_back({file.profile, each});
      const SpringFile importer{file.jar, file.path, "", profile_condition(documents.back())};
      for (const auto& [name, value] : each) {
        if (relaxed_name(name).starts_with("springconfigimport")) add_locations(value, importer);
      }
    }
    importers.erase(identity);
  }

  // Adds the files NAME and NAME-PROFILE that are in one of the folders. In a jar, a folder may be at any
  // depth.
  void add_named(const ConfigPath& jar, const std::vector<ConfigPath>& folders, const ConfigPath& name,
                 const std::string& condition) {
    const std::string stem = has_config_format(name) ? name.stem() : name;
    const auto has_name = [&](const ConfigPath& file) {
      return (has_config_format(name) ? file.extension() == name.extension() : has_config_format(file)) &&
             (file.stem().string() + "-").starts_with(stem + "-");
    };
    std::vector<SpringFile> files;
    for (const ConfigPath& folder : folders) {
      const auto is_wanted = [&](const ConfigPath& file) {
        return has_name(file) &&
               ("/" / file).string().ends_with(("/" / folder / file.filename()).lexically_normal().string());
      };
      if (!jar.empty()) {
        for (const auto& [path, text] : files_in_jar(jar, is_wanted))
          files.push_back({jar, path, text, condition});
        continue;
      }
      for (const ConfigPath& path : paths_in_folder("." / folder)) {
        if (has_name(path)) files.push_back({jar, path, read_whole_file(path).value_or(""), condition});
      }
    }
    std::ranges::sort(files, {}, [&](const SpringFile& each) {
      return std::tuple(each.path.stem() != stem, each.path.parent_path(), each.path.stem(),
                        config_format_rank(each.path));
    });
    for (SpringFile& each : files) {
      if (each.path.stem() != stem)
        each.profile = (condition.empty() ? "" : "(" + condition + ") & ") +
                       each.path.stem().string().substr(stem.size() + 1);
      add_file(each);
    }
  }

  // A location is a file or a folder, as in "optional:classpath:db.yml" or "file:.env[.properties]".
  void add_locations(const std::string& list, const SpringFile& importer) {
    for (std::string location : split_at_any(resolved(list), ",;")) {
      if (--imports_left < 0) return;
      boost::trim(location);
      boost::erase_first(location, "optional:");
      const std::size_t start = location.find(':') + 1,
                        hint = std::min(location.size(), location.find("[.", start));
      ConfigPath jar, path = location.substr(start, hint - start);
      if (location.starts_with("classpath:")) {
        if (is_java_archive(class_path)) jar = class_path;
        path = jar.empty() ? class_path / path.relative_path() : path.relative_path();
      } else if (start == 0 && path.is_relative()) {
        jar = importer.jar;
        path = importer.path.parent_path() / path;
      } else if (start > 0 && !location.starts_with("file:")) {
        continue;
      }
      if (has_config_format(path)) {
        add_named(jar, {path.parent_path()}, path.filename(), importer.profile);
      } else if (hint < location.size() && jar.empty()) {
        add_file({jar, path, read_whole_file(path).value_or(""), importer.profile,
                  location.substr(0, location.size() - 1)});
      } else {
        for (const std::string& name : names) add_named(jar, {path}, name, importer.profile);
      }
    }
  }

  // `place` is a jar or a folder.
  void add_place(const ConfigPath& place) {
    if (documents.empty()) class_path = place;
    for (const std::string& name : names) {
      if (is_java_archive(place)) {
        add_named(place, {ConfigPath()}, name, "");
      } else {
        add_named({}, {place, place / "config"}, name, "");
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
  ConfigSearch search{given_variables(options), words};
  for (const std::string& path : paths) {
    if (search.documents.empty() && !path.empty()) search.add_place(path);
  }
  paths.emplace_back(".");
  for (const std::string& path : paths) {
    if (search.documents.empty() && !path.empty()) search.add_project(path);
  }
  search.add_place(".");
  search.add_locations(
      "${spring.config.location},${spring.config.additional-location},${spring.config.import}", {});
  return std::move(search.documents);
}

}  // namespace ackboard::trial
