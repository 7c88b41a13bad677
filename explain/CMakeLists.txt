ackboard_library(explain LINK ackboard_io)
ackboard_hot_files(ackboard_explain time/bottleneck.cpp time/job_log.cpp time/replay.cpp time/time_account.cpp)
