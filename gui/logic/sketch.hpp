// A board as the editor shows it. It comes from the document, so it exists even while the board cannot run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {

class Session;
struct Variant;

struct SketchHandler {
  std::string name;                // empty for a plain `handler`
  std::vector<std::string> steps;  // their titles
};

struct SketchPart {
  std::string name;
  const PartKind* kind = nullptr;
  Role role{};          // of its kind, unless it is called
  std::string summary;  // its number of jobs, its product or its kind
  std::vector<SketchHandler> handlers{};
  std::int64_t replicas = 1;
  std::int64_t micro_usd = 0;           // a month, for all replicas
  std::vector<std::string> problems{};  // each continues the part's name: "has no consumer"
};

struct SketchLink {
  std::size_t from = 0, to = 0;  // indices of parts
  std::string label;
};

struct Sketch {
  std::vector<SketchPart> parts;
  std::vector<SketchLink> links;      // those of the file, and then the events of providers
  std::vector<std::string> problems;  // those that belong to no part

  // Returns parts.size() if there is no such part.
  [[nodiscard]] std::size_t index_of(std::string_view part) const;
};

// Describes the variant that the session has in hand.
Sketch sketch_of(const Session& session);
Sketch sketch_of(const Variant& variant);

// True if the editor can show and correct all these problems of the file. A misspelled name, for example,
// needs a text editor.
bool is_only_unfinished(const Node& document, const std::vector<Problem>& problems);

}  // namespace ackboard
