ackboard_library(levels LINK ackboard_verdict)

# The levels are compiled in, so that no program needs a file system to read them.
file(GLOB level_data CONFIGURE_DEPENDS data/levels.txt data/*.json retired/*.json)
ackboard_generate(ackboard_levels level_files embed_levels.cmake ${level_data})
ackboard_embed(ackboard_levels census_files data/census.json)
