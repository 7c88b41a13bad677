// What kept something from ending well, told without knowing what there is: each kind of entry brings its
// words (EventKind::trouble in sim/entry.hpp), and entries say by what they were kept.
#pragma once

#include "explain/story/chronicle.hpp"
#include "explain/story/draft.hpp"

namespace ackboard {

// The trouble that kept this entry from ending well; kNoEntry: none was noted.
EntryId trouble_behind(const Chronicle& chronicle, EntryId entry);

// "bank was slow at 3.1 s"; of a crash that came before `since`: "bank was down". Precondition: the entry is
// a trouble.
void say_trouble(StoryDraft& draft, const Chronicle& chronicle, EntryId trouble, EntryId since = kNoEntry);

}  // namespace ackboard
