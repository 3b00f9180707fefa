sanquan_test(unit_proof SOURCES merkle_test.cc merkle_log_test.cc DEPENDS sanquan_proof LABELS unit)
sanquan_test(unit_voucher SOURCES voucher_test.cc DEPENDS sanquan_voucher sanquan_sample_genesis LABELS unit)
set_target_properties(unit_proof_test PROPERTIES UNITY_BUILD OFF) # both files define kHash
