// Inlining hints for the event loop. Debug builds ignore them, and so does the browser's, which optimizes for
// size.
#pragma once

#if defined(__OPTIMIZE__) && !defined(__OPTIMIZE_SIZE__) && defined(NDEBUG)
#define ACKBOARD_INLINE [[gnu::always_inline]]
#else
#define ACKBOARD_INLINE
#endif
