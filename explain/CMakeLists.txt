ackboard_library(explain LINK ackboard_io)
