ackboard_library(report EXCEPT import/*.cpp trial/*.cpp LINK ackboard_levels)

# The page's template is embedded as a copy that has the project's address.
set(page "${PROJECT_SOURCE_DIR}/web/page/page.html")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${page}" "${PROJECT_SOURCE_DIR}/package/address.json")
ackboard_copy_with_address("${page}" "${CMAKE_CURRENT_BINARY_DIR}/page.html")
file(GLOB page_files CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/page/*")
list(REMOVE_ITEM page_files "${page}")
ackboard_generate(ackboard_report page_files embed_files.cmake ${page_files} "${CMAKE_CURRENT_BINARY_DIR}/page.html")

# These render the results of libraries that some builds lack.
if(TARGET ackboard_import)
  ackboard_library(report_import SOURCES import/*.cpp LINK ackboard_report ackboard_import)
endif()
if(TARGET ackboard_try)
  ackboard_library(report_trial SOURCES trial/*.cpp LINK ackboard_report ackboard_try)
endif()
