# Micro-benchmarks: each prints value, ceiling measured in the same run, and their ratio. Not run by ctest.
sanquan_library(bench_options SOURCES options.cc PRIVATE_DEPENDS CLI11::CLI11)
sanquan_program(bench_state SOURCES state_bench.cc DEPENDS sanquan_store sanquan_bench_options)
sanquan_program(bench_contracts SOURCES contracts_bench.cc DEPENDS sanquan_contracts sanquan_sample_genesis sanquan_bench_options)
sanquan_program(bench_crypto SOURCES crypto_bench.cc DEPENDS sanquan_proof sanquan_crypto OpenSSL::Crypto PkgConfig::CRYPTOPP)
sanquan_program(bench_consensus SOURCES consensus_bench.cc DEPENDS sanquan_simulation sanquan_crypto sanquan_bench_options)
sanquan_program(bench_ledger SOURCES ledger_bench.cc DEPENDS sanquan_store sanquan_model sanquan_bench_options)
sanquan_program(bench_invariants SOURCES invariants_bench.cc DEPENDS sanquan_contracts sanquan_store sanquan_bench_options)
sanquan_program(bench_voucher SOURCES voucher_bench.cc DEPENDS sanquan_voucher sanquan_bench_options)
sanquan_program(bench_journal SOURCES journal_bench.cc journal_readers.cc DEPENDS sanquan_gateway sanquan_client sanquan_contracts sanquan_bench_options)
sanquan_program(bench_doors SOURCES doors_bench.cc DEPENDS sanquan_contract_world sanquan_bench_options)
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(bench_doors PRIVATE ${JEMALLOC_LIBRARY}) # as the node does
endif()
