# The short demo with this build's own programs: every chapter, figures checked, nothing left running.
foreach(case story interrupt)
  add_test(NAME demo_${case}
           COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/demo_test.py ${case} ${PROJECT_BINARY_DIR}
                   ${PROJECT_BINARY_DIR}/demo-test-${case})
  set_tests_properties(demo_${case} PROPERTIES LABELS demo TIMEOUT 600 PROCESSORS 2 RUN_SERIAL TRUE)
endforeach()
foreach(case parts market)
  add_test(NAME demo_${case}
           COMMAND ${CMAKE_COMMAND} -E env PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=${PROJECT_SOURCE_DIR} python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/${case}_test.py)
  set_tests_properties(demo_${case} PROPERTIES LABELS unit TIMEOUT 60)
endforeach()
sanquan_thorough(demo_story demo_interrupt)
