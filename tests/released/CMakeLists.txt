find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

set(stories ${CMAKE_CURRENT_SOURCE_DIR}/1e4ed69/stories.txt.xz)
add_custom_command(OUTPUT stories.txt COMMAND xz -dc ${stories} > stories.txt DEPENDS ${stories})
sanquan_test(released_stories SOURCES stories_test.cc DEPENDS sanquan_contracts LABELS released)
target_sources(released_stories_test PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/stories.txt)

add_test(NAME released_ledgers COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/ledgers_test.py
                                       ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(released_ledgers PROPERTIES LABELS released TIMEOUT 120)

sanquan_allow_for_sanitizers()
