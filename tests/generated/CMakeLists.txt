foreach(case java python typescript)
  add_test(NAME generated_${case}
           COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${case})
  set_tests_properties(generated_${case} PROPERTIES LABELS "e2e;long" TIMEOUT 1800 PROCESSORS 2)
endforeach()
