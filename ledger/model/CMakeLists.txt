sanquan_library(
  model
  SOURCES asset_code.cc dataset_rules.cc fact_names.cc
          block.cc
          form_words.cc
          genesis.cc
          genesis_checks.cc
          header_rules.cc
          organisation_id.cc
          payment_reference.cc
          social_credit_code.cc
          state_keys.cc
          state_record.cc
          trade_leaves.cc
          transaction.cc
          weight.cc
          wire_keys.cc
  ALONE social_credit_code.cc
  DEPENDS sanquan_codec sanquan_crypto sanquan_display
  HEADERS hot)
sanquan_library(fact_money SOURCES fact_money.cc DEPENDS sanquan_base Boost::json)
