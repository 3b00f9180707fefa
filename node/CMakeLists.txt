add_compile_options(${SANQUAN_INLINING})

sanquan_library(node_config SOURCES base/config.cc DEPENDS sanquan_base sanquan_crypto PRIVATE_DEPENDS sanquan_toml HEADERS commands)
sanquan_library(node_log SOURCES base/log.cc DEPENDS sanquan_base PRIVATE_DEPENDS spdlog::spdlog)
sanquan_library(node_net SOURCES net/address_count.cc net/handler_loop.cc net/announced_rules.cc net/framing.cc net/name_lookup.cc net/silent_link.cc net/tls.cc net/penalty_box.cc net/peer_session.cc net/stream_opener.cc net/peer_network.cc net/peer_message.cc net/snapshot_wire.cc
                DEPENDS sanquan_node_config sanquan_node_log sanquan_consensus sanquan_model OpenSSL::SSL Threads::Threads
                HEADERS hot)
# gcc 12 takes Asio's recycling of coroutine frames for a mismatched delete.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(sanquan_node_net PRIVATE -Wno-mismatched-new-delete)
endif()
sanquan_library(verifier SOURCES verifier/verifier.cc verifier/signature_tables.cc DEPENDS sanquan_node_net HEADERS hot)
execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} describe --always --dirty --abbrev=12
                OUTPUT_VARIABLE SANQUAN_COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT SANQUAN_COMMIT)
  set(SANQUAN_COMMIT unknown)
endif()
configure_file(build_id.cc.in ${CMAKE_CURRENT_BINARY_DIR}/build_id.cc @ONLY)
# It changes with every commit, so it stands alone.
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/build_id.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
sanquan_library(node
                FOLDERS runtime+base+executor+mempool+service+finality_check.cc+frames.cc+membership.cc+node.cc
                COLD catchup+prune+scrub+.+repair
                EXCEPT vectors.cc base/config.cc base/log.cc
                SOURCES ${CMAKE_CURRENT_BINARY_DIR}/build_id.cc
                DEPENDS sanquan_verifier sanquan_node_net sanquan_contracts sanquan_store sanquan_proof sanquan_voucher
                PRIVATE_DEPENDS prometheus-cpp::core
                HEADERS hot)
add_subdirectory(reports)
add_subdirectory(index)
add_subdirectory(gateway)
sanquan_library(vectors
  SOURCES vectors.cc vectors/certificate_ops.cc vectors/http_ops.cc vectors/ledger_ops.cc vectors/merkle_ops.cc
          vectors/op.cc vectors/op_table.cc vectors/signature_ops.cc vectors/text_ops.cc vectors/x509_ops.cc
  DEPENDS sanquan_json
  PRIVATE_DEPENDS sanquan_gateway sanquan_model sanquan_proof sanquan_state_proof sanquan_verifier sanquan_voucher
  HEADERS commands)
file(GLOB commands CONFIGURE_DEPENDS commands/*.cc)
sanquan_program(sanquan-node SOURCES ${commands} DEPENDS sanquan_node sanquan_gateway sanquan_json sanquan_vectors CLI11::CLI11)
sanquan_unite(sanquan-node)
sanquan_headers(sanquan-node commands)
# The sanitizers bring an allocator of their own.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  target_link_libraries(sanquan-node PRIVATE ${JEMALLOC_LIBRARY})
endif()
