ackboard_library(verdict LINK ackboard_explain)
ackboard_hot_files(ackboard_verdict search/rejoining.cpp)
