# Micro-benchmarks: each prints value, ceiling measured in the same run, and their ratio. Not run by ctest.
sanquan_library(bench_options SOURCES options.cc PRIVATE_DEPENDS CLI11::CLI11)
sanquan_unoptimised(sanquan_bench_options)

file(GLOB benchmarks CONFIGURE_DEPENDS *_bench.cc)
sanquan_program(sanquan_measure SOURCES main.cc call_load.cc journal_readers.cc ${benchmarks}
                DEPENDS sanquan_contract_world sanquan_simulation sanquan_store sanquan_voucher sanquan_sealing sanquan_gateway sanquan_client
                        sanquan_bench_options OpenSSL::SSL PkgConfig::CRYPTOPP)
sanquan_link_like_node(sanquan_measure)
sanquan_unite_all(sanquan_measure)
sanquan_headers(sanquan_measure hot)
sanquan_hot_first(sanquan_measure)

add_test(NAME training_runs COMMAND train_market)
set_tests_properties(training_runs PROPERTIES LABELS thorough TIMEOUT 1800)
