include(${PROJECT_SOURCE_DIR}/cmake/SanquanTests.cmake)
add_subdirectory(support)
add_subdirectory(unit)
add_subdirectory(gates)
add_subdirectory(install)
add_subdirectory(sim)
add_subdirectory(game)
add_subdirectory(vectors)
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize") # they would measure the sanitizer
  add_subdirectory(bench)
endif()
add_subdirectory(scenarios)
add_subdirectory(fuzz)
add_subdirectory(released)
add_subdirectory(e2e)
add_subdirectory(clients)
add_subdirectory(generated)
add_subdirectory(demo)
if(SANQUAN_CONSOLE)
  add_subdirectory(web)
endif()

# What ./check builds. The benchmarks and the replayers of the fuzzers' inputs wait for ./check --all.
sanquan_targets_of(everyday unit sim game vectors scenarios released e2e)
add_custom_target(everyday_checks)
add_dependencies(everyday_checks sanquan sanquan-node ${everyday})
if(SANQUAN_CONSOLE)
  add_dependencies(everyday_checks console)
endif()

# What tsan has something to say about.
add_custom_target(threaded_tests DEPENDS node_network_test node_divergence_test node_epoch_test node_restart_test unit_client_test unit_crypto_test
                                         unit_gateway_test unit_node_test unit_store_test)
