# ctest reads this file before the tests. If SANQUAN_TIMES is set, it runs each test under scripts/processor_time.py.
# CMake has a launcher for tests only from version 3.29 on.
if(NOT "$ENV{SANQUAN_TIMES}" STREQUAL "" AND NOT COMMAND _add_test)
  function(add_test name)
    # Each word is passed by its number, because a list would lose empty words and split others.
    set(words "")
    math(EXPR last "${ARGC} - 1")
    foreach(number RANGE ${last})
      string(APPEND words " \"\${ARGV${number}}\"")
    endforeach()
    set(timer "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../scripts/processor_time.py")
    cmake_language(EVAL CODE "_add_test(\"\${name}\" python3 -IS \"\${timer}\" test ${words})")
  endfunction()
endif()
