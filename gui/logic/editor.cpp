#include "gui/logic/editor.hpp"

#include "gui/logic/session.hpp"

namespace ackboard {

const Sketch& Editor::sketch(const Session& session) {
  if (sketched_ != session.revision()) sketch_ = sketch_of(session);
  sketched_ = session.revision();
  return sketch_;
}

const std::vector<LinkOffer>& Editor::offers(const Session& session, const std::string& part) {
  if (offered_ != session.revision() || offered_part_ != part) offers_ = link_offers(session.seen(), part);
  offered_ = session.revision();
  offered_part_ = part;
  return offers_;
}

}  // namespace ackboard
