ackboard_library(report EXCEPT import/*.cpp trial/*.cpp LINK ackboard_levels)
ackboard_embed(ackboard_report page_files "${PROJECT_SOURCE_DIR}/web/page/*")

# These render the results of libraries that some builds lack.
if(TARGET ackboard_import)
  ackboard_library(report_import SOURCES import/*.cpp LINK ackboard_report ackboard_import)
endif()
if(TARGET ackboard_try)
  ackboard_library(report_trial SOURCES trial/*.cpp LINK ackboard_report ackboard_try)
endif()
