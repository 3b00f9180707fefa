# One target per parser of bytes from outside. Preset `fuzz`: libFuzzer for 60 s each (label fuzz); every other preset:
# the committed corpus is replayed (label vectors). Both also read the GENERATED folders of generate_inputs.py.

add_custom_target(fuzzers COMMENT "every libFuzzer target")

set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_test(NAME generate_fuzz_inputs COMMAND python3 -B -m tests.fuzz.generate_inputs ${generated}
         WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(generate_fuzz_inputs PROPERTIES FIXTURES_SETUP fuzz_inputs LABELS vectors TIMEOUT 120)

sanquan_library(replay_main SOURCES replay_main.cc)

function(sanquan_fuzz name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS;GENERATED" ${ARGN})
  list(TRANSFORM ARG_GENERATED PREPEND ${generated}/)
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name} ${ARG_GENERATED})
  if(SANQUAN_FUZZ)
    sanquan_program(fuzz_${name} SOURCES ${ARG_SOURCES} DEPENDS ${ARG_DEPENDS})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    add_dependencies(fuzzers fuzz_${name})
    # New inputs go to the first directory: the committed corpus is not touched.
    set(found ${PROJECT_BINARY_DIR}/fuzz_corpus/${name})
    file(MAKE_DIRECTORY ${found})
    add_test(NAME fuzz_${name} COMMAND fuzz_${name} -max_total_time=60 -timeout=10 -rss_limit_mb=2048 -max_len=4096
                                       -print_final_stats=1 ${found} ${corpus})
    # Without halt_on_error, undefined behaviour prints a line that nobody reads, and the test passes.
    set_tests_properties(fuzz_${name} PROPERTIES FIXTURES_REQUIRED fuzz_inputs LABELS fuzz TIMEOUT 240
                                                 ENVIRONMENT UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1)
  else()
    sanquan_program(replay_${name} SOURCES ${ARG_SOURCES} DEPENDS sanquan_replay_main ${ARG_DEPENDS})
    sanquan_unoptimised(replay_${name})
    sanquan_headers(replay_${name} commands)
    add_test(NAME replay_${name} COMMAND replay_${name} ${corpus})
    set_tests_properties(replay_${name} PROPERTIES FIXTURES_REQUIRED fuzz_inputs LABELS vectors TIMEOUT 120)
  endif()
endfunction()

sanquan_fuzz(transaction SOURCES transaction_fuzz.cc DEPENDS sanquan_model GENERATED messages)
sanquan_fuzz(block SOURCES block_fuzz.cc DEPENDS sanquan_model GENERATED messages)
sanquan_fuzz(genesis SOURCES genesis_fuzz.cc DEPENDS sanquan_model GENERATED messages)
sanquan_fuzz(json SOURCES json_fuzz.cc DEPENDS sanquan_json sanquan_json_format GENERATED json)
sanquan_fuzz(text SOURCES text_fuzz.cc DEPENDS sanquan_model)
sanquan_fuzz(key SOURCES key_fuzz.cc DEPENDS sanquan_crypto GENERATED keys certificates)
sanquan_fuzz(ed25519_table SOURCES ed25519_table_fuzz.cc DEPENDS sanquan_crypto)
sanquan_fuzz(state_proof SOURCES state_proof_fuzz.cc DEPENDS sanquan_state_proof)
sanquan_fuzz(merkle SOURCES merkle_fuzz.cc DEPENDS sanquan_proof)
sanquan_fuzz(state_log SOURCES state_log_fuzz.cc DEPENDS sanquan_state)
sanquan_fuzz(snapshot SOURCES snapshot_fuzz.cc DEPENDS sanquan_state)
sanquan_fuzz(vote_log SOURCES vote_log_fuzz.cc DEPENDS sanquan_consensus)
sanquan_fuzz(peer SOURCES peer_fuzz.cc DEPENDS sanquan_node_net GENERATED messages)
sanquan_fuzz(config SOURCES config_fuzz.cc DEPENDS sanquan_node_config)
sanquan_fuzz(part SOURCES part_fuzz.cc DEPENDS sanquan_cli sanquan_node_config GENERATED json)
sanquan_fuzz(profile SOURCES profile_fuzz.cc DEPENDS sanquan_client)
sanquan_fuzz(voucher SOURCES voucher_fuzz.cc DEPENDS sanquan_voucher sanquan_sample_genesis GENERATED messages)
sanquan_fuzz(request SOURCES request_fuzz.cc DEPENDS sanquan_gateway)
sanquan_fuzz(x509 SOURCES x509_fuzz.cc DEPENDS sanquan_crypto OpenSSL::Crypto GENERATED keys certificates)
sanquan_fuzz(checkpoint SOURCES checkpoint_fuzz.cc DEPENDS sanquan_virtual_disk)
sanquan_fuzz(catalogue SOURCES catalogue_fuzz.cc DEPENDS sanquan_import GENERATED json)
sanquan_fuzz(event SOURCES event_fuzz.cc DEPENDS sanquan_client GENERATED json)
sanquan_fuzz(answer SOURCES answer_fuzz.cc DEPENDS sanquan_client GENERATED json)
sanquan_fuzz(code_list SOURCES code_list_fuzz.cc DEPENDS sanquan_cli)
sanquan_fuzz(block_records SOURCES block_records_fuzz.cc DEPENDS sanquan_store)
sanquan_fuzz(leveldb_tail SOURCES leveldb_tail_fuzz.cc DEPENDS sanquan_store)
sanquan_fuzz(odrl SOURCES odrl_fuzz.cc DEPENDS sanquan_contracts)
sanquan_fuzz(time SOURCES time_fuzz.cc DEPENDS sanquan_contracts)
sanquan_fuzz(step SOURCES step_fuzz.cc ../scenarios/stage.cc DEPENDS sanquan_simulation)

sanquan_thorough_except()
sanquan_allow_for_sanitizers()
