// The properties that a Spring Boot application would see. Spring matches names loosely, so
// spring.kafka.bootstrap-servers and SPRING_KAFKA_BOOTSTRAPSERVERS are one property.
#pragma once

#include "try/process/spring/config_files.hpp"

namespace ackboard::trial {

// The letters and digits of a name, in lower case.
std::string relaxed_name(std::string_view name);

// The expression of profiles under which the document counts. Empty if it always does.
std::string profile_condition(const SpringDocument& document);

class SpringProperties {
 public:
  // The arguments and SPRING_APPLICATION_JSON outrank the environment, which outranks the documents of the
  // active profiles.
  SpringProperties(const std::vector<SpringDocument>& documents, const Variables& environment,
                   const std::vector<std::string>& arguments);

  // Resolves ${NAME} and ${NAME:DEFAULT}. Returns an empty string if the property is not set.
  [[nodiscard]] std::string value_of(const std::string& name) const;
  // The properties of the documents, the arguments and the JSON, as they are spelled there.
  [[nodiscard]] const std::set<std::string>& names() const { return names_; }

 private:
  void add_arguments(const std::vector<std::string>& arguments, std::string_view prefix);
  void add_json(const std::string& text);
  [[nodiscard]] std::set<std::string> active_profiles() const;

  Variables files_, overrides_;  // by relaxed name
  std::set<std::string> names_;
};

}  // namespace ackboard::trial
