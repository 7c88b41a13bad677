ackboard_library(verdict LINK ackboard_explain)
