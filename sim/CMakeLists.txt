# These files declare parameters, and check and lay out a board. They run before a simulation, so they are optimized like
# the rest of the product. That keeps the first build short and the browser's download small.
set(setup *_params.cpp faults/*.cpp board.cpp entry.cpp handler.cpp protocols.cpp products.cpp
          broker.cpp broker_sources.cpp consumer_layout.cpp consumer_order.cpp effect_layout.cpp machine.cpp users.cpp
          assumptions.cpp fault_places.cpp margins.cpp search_options.cpp timings.cpp)
ackboard_library(sim_setup SOURCES ${setup} LINK ackboard_headers)

if(EMSCRIPTEN)
  set(speed $<IF:$<BOOL:${ACKBOARD_FOR_NODE}>,-O2,-Os>)
else()
  set(speed $<IF:$<CONFIG:Release>,-O3,$<$<NOT:$<BOOL:${ACKBOARD_OPTIMIZE_ALL}>>:-O1>>)
endif()
ackboard_library(sim EXCEPT ${setup} LINK ackboard_headers OPTIMIZE ${speed} -fno-tree-vectorize)
target_sources(ackboard_sim PRIVATE $<TARGET_OBJECTS:ackboard_sim_setup>)
