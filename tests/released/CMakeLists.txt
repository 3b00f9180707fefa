find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

sanquan_test(released_stories SOURCES stories_test.cc DEPENDS sanquan_contracts LABELS released)
foreach(release 1e4ed69 dc14a9b 0985a185 83ee3b56 a6ea7f9c)
  set(stories ${CMAKE_CURRENT_SOURCE_DIR}/${release}/stories.txt.xz)
  add_custom_command(OUTPUT ${release}.txt COMMAND xz -dc ${stories} > ${release}.txt DEPENDS ${stories})
  target_sources(released_stories_test PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${release}.txt)
endforeach()

add_test(NAME released_ledgers COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ledgers_test.py
                                       ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${CMAKE_CROSSCOMPILING_EMULATOR})
set_tests_properties(released_ledgers PROPERTIES LABELS released TIMEOUT 600)
if(CMAKE_CROSSCOMPILING)
  set_tests_properties(released_stories released_ledgers PROPERTIES TIMEOUT 1200)
else() # these preload a library of this machine into running programs
  add_test(NAME released_folders COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/folders_test.py
                                         ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  add_test(NAME released_services COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/services_test.py
                                          ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  add_test(NAME released_papers COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/papers_test.py
                                        ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  set_tests_properties(released_folders released_services released_papers PROPERTIES LABELS "released;e2e" TIMEOUT 600)
endif()

add_custom_target(released_programs)
add_dependencies(released_programs sanquan sanquan-node released_stories_test skewed_clock)

sanquan_allow_for_sanitizers()
