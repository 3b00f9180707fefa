# The short demo with this build's own programs: every chapter, figures checked, nothing left running.
foreach(case story interrupt)
  add_test(NAME demo_${case}
           COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/demo_test.py ${case} ${PROJECT_BINARY_DIR}
                   ${PROJECT_BINARY_DIR}/demo-test-${case})
  set_tests_properties(demo_${case} PROPERTIES LABELS demo TIMEOUT 600 PROCESSORS 2 RUN_SERIAL TRUE)
endforeach()
foreach(case parts market screen)
  add_test(NAME demo_${case}
           COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=${PROJECT_SOURCE_DIR} python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/${case}_test.py)
  set_tests_properties(demo_${case} PROPERTIES LABELS unit TIMEOUT 60)
endforeach()
add_test(NAME demo_ports COMMAND ${CMAKE_COMMAND} -E env PYTHONPATH=${PROJECT_SOURCE_DIR} python3 -B
                                 ${CMAKE_CURRENT_SOURCE_DIR}/ports_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(demo_ports PROPERTIES LABELS demo TIMEOUT 180)
sanquan_thorough(demo_story demo_interrupt demo_ports)
