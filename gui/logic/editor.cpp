#include "gui/logic/editor.hpp"

#include "gui/logic/session.hpp"

namespace ackboard {

const std::vector<LinkOffer>& Editor::offers(const Session& session, const std::string& part) {
  if (offered_ != session.revision() || offered_part_ != part) offers_ = link_offers(session.seen(), part);
  offered_ = session.revision();
  offered_part_ = part;
  return offers_;
}

}  // namespace ackboard
