# Micro-benchmarks: each prints value, ceiling measured in the same run, and their ratio. Not run by ctest.
sanquan_program(bench_state SOURCES state_bench.cc DEPENDS sanquan_store CLI11::CLI11)
sanquan_program(bench_contracts SOURCES contracts_bench.cc DEPENDS sanquan_contracts sanquan_sample_genesis CLI11::CLI11)
sanquan_program(bench_crypto SOURCES crypto_bench.cc DEPENDS sanquan_proof sanquan_crypto OpenSSL::Crypto PkgConfig::CRYPTOPP)
sanquan_program(bench_consensus SOURCES consensus_bench.cc DEPENDS sanquan_simulation sanquan_crypto CLI11::CLI11)
sanquan_program(bench_ledger SOURCES ledger_bench.cc DEPENDS sanquan_store sanquan_model CLI11::CLI11)
sanquan_program(bench_invariants SOURCES invariants_bench.cc DEPENDS sanquan_contracts sanquan_store CLI11::CLI11)
sanquan_program(bench_voucher SOURCES voucher_bench.cc DEPENDS sanquan_voucher CLI11::CLI11)
sanquan_program(bench_journal SOURCES journal_bench.cc DEPENDS sanquan_gateway)
