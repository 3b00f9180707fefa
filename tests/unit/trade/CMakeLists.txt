sanquan_test(unit_trade SOURCES call_test.cc download_test.cc fetch_test.cc purchase_test.cc sealed_order_test.cc
             DEPENDS sanquan_trade LABELS unit)
