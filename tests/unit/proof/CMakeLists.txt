sanquan_test(unit_proof SOURCES merkle_test.cc merkle_log_test.cc DEPENDS sanquan_proof LABELS unit)
sanquan_test(unit_voucher SOURCES voucher_test.cc DEPENDS sanquan_voucher sanquan_sample_genesis LABELS unit)
set_target_properties(unit_proof_test PROPERTIES UNITY_BUILD OFF) # both files define kHash
sanquan_test(unit_trade_voucher SOURCES trade_voucher_test.cc DEPENDS sanquan_voucher LABELS unit)
target_compile_definitions(unit_trade_voucher_test PRIVATE SANQUAN_TRADE_VOUCHERS="${PROJECT_SOURCE_DIR}/tests/vectors/trade_vouchers/")
sanquan_test(unit_sealed SOURCES sealed_copy_test.cc DEPENDS sanquan_sealing LABELS unit)
