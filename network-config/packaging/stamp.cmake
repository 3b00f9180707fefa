# Runs inside cpack. The commit gives the packages their version and all their dates, so later commits sort higher.
execute_process(COMMAND git -C ${CMAKE_CURRENT_LIST_DIR} log -1 --abbrev=12 "--format=%ct %h" OUTPUT_VARIABLE commit ERROR_QUIET)
if(commit MATCHES "^([0-9]+) ([0-9a-f]+)")
  set(ENV{SOURCE_DATE_EPOCH} ${CMAKE_MATCH_1})
  string(TIMESTAMP date "%Y%m%d%H%M%S" UTC)
  set(CPACK_DEBIAN_PACKAGE_VERSION ${CPACK_PACKAGE_VERSION}+${date}.${CMAKE_MATCH_2})
elseif(NOT DEFINED ENV{SOURCE_DATE_EPOCH})
  message(FATAL_ERROR "This is not a git checkout. Set SOURCE_DATE_EPOCH to the time of the release and run cpack again.")
endif()
