set(players cli python)
if(SANQUAN_CONSOLE)
  list(APPEND players typescript console)
endif()
add_test(NAME purchase_stories COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${players})
add_test(NAME repeated_payments COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/payments.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${players})
list(REMOVE_ITEM players console)
add_test(NAME safeguard_stories COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/safeguards.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${players})
set_tests_properties(purchase_stories repeated_payments safeguard_stories PROPERTIES LABELS e2e TIMEOUT 600 PROCESSORS 2 COST 1000 ENVIRONMENT
  "${SANQUAN_PYTHON_CACHE};SANQUAN_CONSOLE_DIR=${SANQUAN_CONSOLE_DIR}"
  ENVIRONMENT_MODIFICATION SANQUAN_PROFILE=unset:)
sanquan_thorough(purchase_stories repeated_payments safeguard_stories)

sanquan_allow_for_sanitizers()
