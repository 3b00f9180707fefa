sanquan_test(unit_model SOURCES asset_code_test.cc fact_money_test.cc fact_names_test.cc genesis_test.cc header_rules_test.cc social_credit_code_test.cc
             DEPENDS sanquan_fact_money sanquan_sample_genesis LABELS unit)
