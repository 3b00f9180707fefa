sanquan_test(unit_trade SOURCES call_test.cc download_test.cc editions_test.cc fetch_test.cc purchase_test.cc renewal_test.cc sealed_order_test.cc
             DEPENDS sanquan_trade LABELS unit)
sanquan_test(unit_sell SOURCES sale_changes_test.cc sale_folders_test.cc sale_plans_test.cc sale_run_test.cc sale_series_test.cc sale_world.cc
             DEPENDS sanquan_cli sanquan_contract_script sanquan_gateway LABELS unit)
