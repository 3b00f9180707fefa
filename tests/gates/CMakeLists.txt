# Every gate is a ctest test (label "gate"), and so is the self-test that plants a violation and sees it go red.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

# sanquan_gate(NAME COMMAND...): registers gate_NAME, and gate_NAME_is_red, which runs the planted violations.
function(sanquan_gate name)
  add_test(NAME gate_${name} COMMAND ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  add_test(NAME gate_${name}_is_red COMMAND ${Python3_EXECUTABLE} tests/gates/selftest.py ${name}
           WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(gate_${name} gate_${name}_is_red PROPERTIES LABELS gate TIMEOUT 900
                       ENVIRONMENT "PYTHONDONTWRITEBYTECODE=1;CXX=${CMAKE_CXX_COMPILER};SANQUAN_BUILD_DIR=${PROJECT_BINARY_DIR}")
  sanquan_thorough(gate_${name}_is_red)
endfunction()

sanquan_gate(includes ${Python3_EXECUTABLE} scripts/check_includes.py)
sanquan_gate(imports ${Python3_EXECUTABLE} scripts/check_imports.py)
sanquan_gate(nondet ${Python3_EXECUTABLE} scripts/check_nondet.py)
sanquan_gate(answers ${Python3_EXECUTABLE} scripts/check_answers.py)
sanquan_gate(messages ${Python3_EXECUTABLE} scripts/check_messages.py)
sanquan_gate(size ${Python3_EXECUTABLE} scripts/check_size.py)
sanquan_gate(python ${Python3_EXECUTABLE} scripts/check_python.py)
sanquan_gate(codes ${Python3_EXECUTABLE} scripts/make_codes_doc.py --check)
sanquan_gate(schemas ${Python3_EXECUTABLE} scripts/make_api_schemas.py --check)
sanquan_gate(parameters ${Python3_EXECUTABLE} scripts/make_parameters_doc.py --check)
sanquan_gate(references ${Python3_EXECUTABLE} scripts/make_references.py --check)
sanquan_gate(weights ${Python3_EXECUTABLE} scripts/make_weights_doc.py --check)
sanquan_gate(forms ${Python3_EXECUTABLE} scripts/make_forms_doc.py --check)
sanquan_gate(policy ${Python3_EXECUTABLE} scripts/make_policy_doc.py --check)
sanquan_gate(codes_tested ${Python3_EXECUTABLE} scripts/check_codes.py)
sanquan_gate(policy_rules ${Python3_EXECUTABLE} scripts/check_policy_rules.py)
sanquan_gate(docs ${Python3_EXECUTABLE} scripts/check_docs.py)
sanquan_gate(manual ${Python3_EXECUTABLE} scripts/check_manual.py)
sanquan_gate(guarantees ${Python3_EXECUTABLE} scripts/check_guarantees.py)
sanquan_gate(commands ${Python3_EXECUTABLE} scripts/check_commands.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
sanquan_gate(format scripts/check_format.sh)
sanquan_gate(shell scripts/check_shell.sh)
sanquan_thorough(gate_format gate_shell)
if(TARGET sanquan_consensus AND TARGET sanquan_contracts AND NOT CMAKE_CXX_FLAGS MATCHES "sanitize|coverage")
  # Instrumented code calls its runtime everywhere; purity is judged on plain builds.
  if(TARGET sanquan_reports_cold)
    set(cold_reports $<TARGET_FILE:sanquan_reports_cold>)
  endif()
  sanquan_gate(purity scripts/check_purity.sh $<TARGET_FILE:sanquan_consensus> $<TARGET_FILE:sanquan_contracts>
               $<TARGET_FILE:sanquan_reports> ${cold_reports})
endif()

foreach(tool exempt ruff mypy eslint prettier tsc clang-tidy)
  add_test(NAME gate_lint_${tool} COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/scripts/check_lint.py
                                          --only ${tool} --build ${PROJECT_BINARY_DIR})
  set_tests_properties(gate_lint_${tool} PROPERTIES LABELS "gate;lint;thorough" TIMEOUT 600)
endforeach()
# It starts first and runs at a low priority, in the time that the other tests leave idle.
set_tests_properties(gate_lint_clang-tidy PROPERTIES TIMEOUT 3600 COST 5000)
add_test(NAME gate_lint_is_red COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
set_tests_properties(gate_lint_is_red PROPERTIES LABELS "gate;lint;thorough" TIMEOUT 600)
add_test(NAME gate_lint_java COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/java_test.py)
# Maven ends before the JVM's optimising compiler pays off.
set_tests_properties(gate_lint_java PROPERTIES LABELS "gate;lint;thorough" TIMEOUT 900
                     ENVIRONMENT_MODIFICATION "MAVEN_OPTS=string_append: -XX:TieredStopAtLevel=1")

add_test(NAME install COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/install_test.py)
set_tests_properties(install PROPERTIES LABELS gate TIMEOUT 60)

add_test(NAME gate_long_is_red COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/long_test.py)
set_tests_properties(gate_long_is_red PROPERTIES LABELS "gate;thorough" TIMEOUT 600)

add_test(NAME processor_times COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/times_test.py)
set_tests_properties(processor_times PROPERTIES LABELS "gate;thorough" TIMEOUT 600)

option(SANQUAN_TIDY_TESTS "Register clang-tidy as a test (of a clang build)" OFF)
if(SANQUAN_TIDY_TESTS)
  sanquan_gate(tidy scripts/check_tidy.sh ${PROJECT_BINARY_DIR})
  set_tests_properties(gate_tidy PROPERTIES LABELS "gate;tidy" TIMEOUT 7200 RUN_SERIAL ON)
  add_test(NAME gate_alone_is_red COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/alone_test.py)
  set_tests_properties(gate_tidy_is_red gate_alone_is_red PROPERTIES LABELS "gate;tidy")
endif()
