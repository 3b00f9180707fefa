# The HTTP gateway: /v1 over TLS 1.3 (docs/openapi.yaml).
# Every trade passes these routes and views, and every follower of the ledger.
string(JOIN + trading routes/routes.cc routes/access_routes.cc routes/bundle.cc routes/submit_answers.cc routes/transaction_routes.cc
       views/block_event.cc views/receipt_json.cc views/transaction_view.cc access/viewer.cc)
sanquan_library(
  gateway
  FOLDERS http+.+${trading}
  COLD routes+access+views+views/*+catalogue
  ALONE http/request_head.cc
  DEPENDS sanquan_node_net sanquan_model sanquan_json_format sanquan_json sanquan_state_view
          sanquan_index sanquan_reports sanquan_store sanquan_console_files sanquan_fact_money sanquan_voucher
  PRIVATE_DEPENDS OpenSSL::SSL Threads::Threads
  HEADERS hot)
# gcc 12 takes Asio's recycling of coroutine frames for a mismatched delete.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(sanquan_gateway PRIVATE -Wno-mismatched-new-delete)
endif()

find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
set(specs ${PROJECT_BINARY_DIR}/generated/node/gateway/routes/route_specs.h)
add_custom_command(
  OUTPUT ${specs}
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/make_route_specs.py ${specs}
  DEPENDS make_route_specs.py ${PROJECT_SOURCE_DIR}/docs/openapi.yaml ${PROJECT_SOURCE_DIR}/scripts/yaml_subset.py
  COMMENT "Generating the gateway's routes"
  VERBATIM)
add_custom_target(sanquan_route_sources DEPENDS ${specs})
# The libraries, and the checks that build nothing, wait for that one target.
add_dependencies(sanquan_wire_sources sanquan_route_sources)
