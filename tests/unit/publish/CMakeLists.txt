sanquan_test(unit_publish SOURCES kept_editions_test.cc publish_test.cc
             DEPENDS sanquan_trade sanquan_sample_genesis LABELS "unit;threads")
