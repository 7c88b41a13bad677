// The state of the board editor: what it shows, and what the user is in the middle of.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/logic/link_offers.hpp"
#include "gui/logic/sketch.hpp"
#include "gui/logic/suggested_fix.hpp"

namespace ackboard {

enum class PartTab : std::uint8_t { settings, links, handler };

class Editor {
 public:
  // The result is kept until the document changes.
  const std::vector<LinkOffer>& offers(const Session& session, const std::string& part);

  PartTab tab = PartTab::settings;
  bool shows_all_settings = false;
  std::string handler;                   // the chosen one among the part's `handlers`
  std::optional<std::size_t> open_link;  // the pair of stated_links() whose settings are shown
  float head_bottom = 0;                 // where the measures above the board ended in the last frame
  std::string revealed;                  // the selected part, once the camera has moved to it
  bool wants_fix = false;                // as soon as a search has found what to fix

  struct Drag {
    std::string from;
    std::optional<std::size_t> over;  // the part under the pointer
  };
  std::optional<Drag> drag;

  // The answer to "Suggest a fix".
  struct Advice {
    std::uint64_t revision = 0;  // of the session when it was asked for
    int frames_to_wait = 0;      // the search blocks, so a frame first says that it runs
    std::optional<SuggestedFix> fix;
  };
  Advice advice;
  std::chrono::seconds time_for_fix{10};

 private:
  std::uint64_t offered_ = 0;  // a revision of the session
  std::string offered_part_;
  std::vector<LinkOffer> offers_;
};

}  // namespace ackboard
