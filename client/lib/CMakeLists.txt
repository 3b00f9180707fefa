# libsanquan: what programs outside need to build, submit, follow and verify; no node code inside.
sanquan_library(
  client
  SOURCES bulk_submitter.cc bundles.cc call_protocol.cc connection.cc download_request.cc event_parser.cc host_port.cc http_client.cc key_ring.cc key_source.cc lagging_nodes.cc ledger_client.cc ledger_position.cc profile.cc submit_doubt.cc toml_text.cc transaction_builder.cc use_references.cc
  DEPENDS sanquan_model sanquan_json_format sanquan_json sanquan_voucher
  PRIVATE_DEPENDS OpenSSL::SSL Threads::Threads
  HEADERS hot)
# gcc 12 takes Asio's recycling of coroutine frames for a mismatched delete.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(sanquan_client PRIVATE -Wno-mismatched-new-delete)
endif()
