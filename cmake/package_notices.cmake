# CPack runs this on the staged files. It is no install rule, because `cmake --install` must also work outside Debian.
execute_process(COMMAND "${CMAKE_CURRENT_LIST_DIR}/../package/notices.py" ${CPACK_ACKBOARD_NOTICE_ARGUMENTS}
                        --out "${CPACK_ACKBOARD_NOTICES}" COMMAND_ERROR_IS_FATAL ANY)
file(COPY "${CPACK_ACKBOARD_NOTICES}"
     DESTINATION "${CPACK_TEMPORARY_DIRECTORY}/${CPACK_PACKAGING_INSTALL_PREFIX}/${CPACK_ACKBOARD_DOCUMENTS}")
