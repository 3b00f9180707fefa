sanquan_test(vectors IN ledger_test/ledger SOURCES . HELPERS vector_support.cc LABELS vectors)

foreach(subject ecdsa ed25519 http json merkle text x509)
  add_test(NAME vectors_${subject} COMMAND python3 -B -m unittest tests.vectors.${subject}_test
           WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(vectors_${subject} PROPERTIES LABELS vectors TIMEOUT 120
                       ENVIRONMENT SANQUAN_BIN_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()

sanquan_allow_for_sanitizers()
