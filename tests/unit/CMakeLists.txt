# Each unit instantiates the same templates again, so there are few units. Start a new one before gcc needs 2 GB for one.
sanquan_test_program(ledger_test DEPENDS sanquan_client sanquan_consensus sanquan_contract_script sanquan_display sanquan_fact_money sanquan_game_play
                                         sanquan_json_format sanquan_sealing sanquan_vectors sanquan_virtual_disk sanquan_voucher
                                         OpenSSL::Crypto PkgConfig::CRYPTOPP PkgConfig::P11KIT ${CMAKE_DL_LIBS})
sanquan_test_program(node_test DEPENDS sanquan_cli sanquan_contract_script sanquan_game_play sanquan_gateway sanquan_test_network sanquan_virtual_disk OpenSSL::SSL)
sanquan_test_program(client_test DEPENDS sanquan_bank sanquan_books sanquan_cli sanquan_contract_script sanquan_gateway sanquan_http sanquan_import
                                         sanquan_node sanquan_seller sanquan_trade CLI11::CLI11 PkgConfig::SPREADSHEETS ZLIB::ZLIB)
sanquan_link_like_node(ledger_test)
sanquan_link_like_node(node_test)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(node_test PRIVATE -Wno-mismatched-new-delete)
endif()

if(Catch2_FOUND) # version 3 keeps its own assertions
  sanquan_claim(unused ../support/assertions_test.cc)
else()
  sanquan_test(unit_assertions IN ledger_test/ledger SOURCES ../support/assertions_test.cc LABELS unit)
endif()

# A folder stands for those of its *_test.cc that no earlier test has named, so a new file needs no line here.
sanquan_test(unit_base IN ledger_test/ledger SOURCES base LABELS unit)
sanquan_test(unit_display IN ledger_test/ledger SOURCES display LABELS unit)
sanquan_test(unit_state IN ledger_test/ledger SOURCES state LABELS unit)
sanquan_test(unit_store IN ledger_test/ledger SOURCES store LABELS unit threads)
sanquan_test(unit_token IN ledger_test/ledger SOURCES crypto/token_keys_test.cc LABELS unit)
# LeakSanitizer finds the library behind an allocation in OpenSSL only with its slow unwinder.
set_property(TEST unit_token APPEND PROPERTY ENVIRONMENT ASAN_OPTIONS=fast_unwind_on_malloc=0
             "LSAN_OPTIONS=suppressions='${PROJECT_SOURCE_DIR}/tests/support/foreign_leaks.txt'")
sanquan_test(unit_crypto IN ledger_test/ledger SOURCES crypto LABELS unit threads)
sanquan_test(unit_json_format IN ledger_test/ledger SOURCES codec/json_format_test.cc LABELS unit)
sanquan_test(unit_strict_json IN ledger_test/ledger SOURCES codec/strict_json_test.cc LABELS unit)
sanquan_test(unit_wire_form IN ledger_test/ledger SOURCES codec/wire_form_test.cc LABELS unit)
sanquan_test(unit_canonical IN ledger_test/ledger SOURCES codec LABELS unit)
sanquan_test(unit_model IN ledger_test/ledger SOURCES model LABELS unit)
sanquan_test(unit_voucher IN ledger_test/ledger SOURCES proof/voucher_test.cc LABELS unit)
sanquan_test(unit_trade_voucher IN ledger_test/ledger SOURCES proof/trade_voucher_test.cc LABELS unit)
sanquan_test(unit_sealed IN ledger_test/ledger SOURCES proof/sealed_copy_test.cc LABELS unit)
sanquan_test(unit_proof IN ledger_test/ledger SOURCES proof LABELS unit)
sanquan_test(unit_consensus IN ledger_test/ledger SOURCES consensus LABELS unit)
add_subdirectory(contracts)

add_subdirectory(gateway)
add_subdirectory(node)

sanquan_test(unit_archives IN client_test/commands SOURCES ./client/archives_test.cc LABELS unit)
sanquan_test(unit_client IN client_test/commands SOURCES client LABELS unit threads)
sanquan_test(unit_import IN client_test/commands SOURCES import LABELS unit)
sanquan_test(unit_inspect IN client_test/commands SOURCES inspect LABELS unit)
sanquan_test(unit_notices IN client_test/commands SOURCES notices LABELS unit)
sanquan_test(unit_portal IN client_test/commands SOURCES portal LABELS unit threads)
sanquan_test(unit_mirror IN client_test/commands SOURCES mirror LABELS unit)
sanquan_test(unit_bank IN client_test/commands SOURCES bank LABELS unit)
sanquan_test(unit_sell IN client_test/trade SOURCES trade/sale_*_test.cc HELPERS trade/sale_world.cc LABELS unit)
sanquan_test(unit_trade IN client_test/trade SOURCES trade LABELS unit)
sanquan_test(unit_publish IN client_test/trade SOURCES publish LABELS unit threads)
sanquan_test(unit_seller IN client_test/trade SOURCES seller LABELS unit threads)
sanquan_test(unit_http IN client_test/trade SOURCES http LABELS unit threads)
