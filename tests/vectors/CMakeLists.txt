sanquan_test(vectors
  SOURCES hash_vectors_test.cc interface_vectors_test.cc key_file_vectors_test.cc ledger_vectors_test.cc vector_support.cc
  DEPENDS sanquan_vectors sanquan_client sanquan_sample_genesis sanquan_virtual_disk sanquan_model sanquan_codec sanquan_json
          Boost::json OpenSSL::Crypto PkgConfig::CRYPTOPP
  LABELS vectors)

foreach(subject ecdsa ed25519 http json merkle text x509)
  add_test(NAME vectors_${subject} COMMAND python3 -B -m unittest tests.vectors.${subject}_test
           WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(vectors_${subject} PROPERTIES LABELS vectors TIMEOUT 120
                       ENVIRONMENT SANQUAN_BIN_DIR=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endforeach()

sanquan_allow_for_sanitizers()
