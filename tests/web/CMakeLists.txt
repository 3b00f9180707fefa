# sanquan_web_test(NAME PACKAGE COMMAND...): runs in client/PACKAGE against this build's programs and console.
# A client, its driver and the node take turns, so a test keeps one core busy at most.
function(sanquan_web_test name package)
  add_test(NAME web_${name} COMMAND ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/client/${package})
  set_tests_properties(web_${name} PROPERTIES LABELS "e2e;web" TIMEOUT 600 COST 1000 ENVIRONMENT
    "${SANQUAN_PYTHON_CACHE};SANQUAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};SANQUAN_CONSOLE_DIR=${SANQUAN_CONSOLE_DIR}"
    ENVIRONMENT_MODIFICATION SANQUAN_PROFILE=unset:)
endfunction()

sanquan_web_test(client typescript npm test)
sanquan_web_test(client_trade typescript npm test -- --trade -k test_trade)
sanquan_web_test(suite python python3 ${PROJECT_SOURCE_DIR}/tests/clients/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} --suite)
sanquan_web_test(client_long typescript npm test -- --long)
set_tests_properties(web_client_long PROPERTIES LABELS "e2e;web;long" TIMEOUT 1800)

file(GLOB page_tests CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/client/console/tests/*.test.mjs)
foreach(file ${page_tests})
  get_filename_component(name ${file} NAME_WE)
  sanquan_web_test(${name} console node --test ${file})
endforeach()
sanquan_thorough_except(web_client web_menu web_reading web_verify web_inbox)
