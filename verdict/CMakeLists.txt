ackboard_library(verdict LINK ackboard_explain)
ackboard_hot_files(search/rejoining.cpp)
