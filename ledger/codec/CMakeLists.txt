sanquan_protobuf(
  sanquan_wire
  common.proto
  transaction.proto
  operations_party.proto
  operations_asset.proto
  operations_market.proto
  agreement.proto
  calls.proto
  delivery.proto
  team.proto
  hosting.proto
  bank.proto
  invoice.proto
  sealed.proto
  escrow.proto
  edition.proto
  holding.proto
  operations_policy.proto
  split.proto
  state_policy.proto
  state_asset.proto
  state_market.proto
  state_party.proto
  state_right.proto
  state_ownership.proto
  state_stop.proto
  state_content.proto
  state_payment.proto
  state_office.proto
  block.proto
  genesis.proto
  peer.proto proof.proto)
sanquan_library(codec SOURCES canonical.cc invisible_cause.cc wire_form.cc DEPENDS sanquan_base sanquan_wire HOTTEST)
sanquan_library(toml SOURCES toml_parser.cc DEPENDS sanquan_codec HEADERS commands)
sanquan_library(json SOURCES strict_json.cc DEPENDS sanquan_base Boost::json HEADERS hot)
if(SANQUAN_QUICK_BUILD) # without these passes, gcc 12 warns about a branch of std::string that cannot be reached
  target_compile_options(sanquan_json PRIVATE -ftree-pta -ftree-dominator-opts -fthread-jumps)
endif()
sanquan_library(json_format SOURCES json_format.cc DEPENDS sanquan_codec Boost::json HEADERS hot)
