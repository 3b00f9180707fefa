# Installs the library into a fresh prefix and lets a project outside this tree find, link and use it.
add_test(NAME install_outside_project
         COMMAND ${CMAKE_COMMAND} -DBUILD_DIR=${PROJECT_BINARY_DIR} -DOUTSIDE=${CMAKE_CURRENT_SOURCE_DIR}/outside
                 -DGENERATOR=${CMAKE_GENERATOR} -DCOMPILER=${CMAKE_CXX_COMPILER}
                 -P ${CMAKE_CURRENT_SOURCE_DIR}/install_test.cmake)
set_tests_properties(install_outside_project PROPERTIES LABELS e2e TIMEOUT 600)

foreach(case unpacked fetched moved debian_11 debian_12 debian_13 container fetched_and_built reproduced)
  add_test(NAME install_${case} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/packages_test.py ${PROJECT_BINARY_DIR} ${case})
  set_tests_properties(install_${case} PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77)
endforeach()
set_tests_properties(install_debian_11 install_debian_12 install_debian_13 install_container install_fetched_and_built install_reproduced
                     PROPERTIES LABELS long TIMEOUT 14400 RUN_SERIAL ON)
add_test(NAME install_units COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/systemd_root.sh ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(install_units PROPERTIES LABELS long TIMEOUT 600 SKIP_RETURN_CODE 77)
add_test(NAME install_first_sale COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/systemd_root.sh ${PROJECT_BINARY_DIR}/bin)
set_tests_properties(install_first_sale PROPERTIES LABELS e2e TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT SCRIPT=first_sale.sh)
sanquan_thorough_except()
