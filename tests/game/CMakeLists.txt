sanquan_library(game_play FOLDERS . EXCEPT main.cc table_test.cc waivers_test.cc DEPENDS sanquan_contract_world HEADERS hot)
sanquan_program(sanquan_game SOURCES main.cc DEPENDS sanquan_game_play)
sanquan_headers(sanquan_game commands)
sanquan_hot_first(sanquan_game)
sanquan_link_like_node(sanquan_game)
sanquan_test(game_table IN ledger_test/contracts SOURCES table_test.cc LABELS game TIMEOUT 600)
sanquan_test(game_waivers IN ledger_test/contracts SOURCES waivers_test.cc LABELS game)
# gcc 12 reports an impossible copy inside std::string's operator+ at -O2 (GCC bug 105651).
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(sanquan_game_play PUBLIC -Wno-restrict)
endif()

add_test(NAME game_known_harms COMMAND sanquan_game --rules 1 --seeds 1..1000 --expect-known --brief)
add_test(NAME game_no_harm COMMAND sanquan_game --seeds 1..50)
add_test(NAME game_upgrade COMMAND sanquan_game --upgrade --seeds 1..30)
# Six severe harms of version 2, each as the loss and the operation that completes it. README.md tells their stories.
# The search ends once it has all six, so it starts at the first seed that shows the rarest.
add_test(NAME game_harms_of_version_2
         COMMAND sanquan_game --rules 2 --seeds 270..570 --brief
                 --expect asset-made-useless:revoke_right --expect franchise-never-ends:award_tender
                 --expect safeguard-skipped:record_use --expect office-stops-for-good:make_statement
                 --expect asset-taken:separate_asset --expect asset-emptied)
# The harms that the five rules end.
add_test(NAME game_harms_of_version_3
         COMMAND sanquan_game --rules 3 --seeds 1..400 --brief
                 --expect stopped-data-sold:open_meter --expect dismissed-seller-sells --expect ended-franchise-sells
                 --expect free-order-binds --expect fee-never-paid
                 --expect complaint-costs-time --expect asset-without-data
                 --expect majority-pays-itself --expect claim-skips-owner --expect silence-decides
                 --expect office-seats-both-panels --expect appeal-used-up)
set_tests_properties(game_upgrade game_known_harms game_no_harm game_harms_of_version_2 game_harms_of_version_3
                     PROPERTIES TIMEOUT 600 LABELS "game")

# Rare games that end in a loss which the guarantees allow. Each must be clean with its waiver, and show the loss without it.
set(seeds 3032 3141 3771 5754)
set(waivers cancelled-key source-owners source-owners cancelled-key)
set(losses seller-kept-waiting:release_key asset-made-useless:revoke_right asset-made-useless:trade_ownership
           key-given-away:cancel_order)
foreach(seed waiver loss IN ZIP_LISTS seeds waivers losses)
  add_test(NAME game_${seed}_waived COMMAND sanquan_game --rules 3 --seeds ${seed} --harm ${loss})
  add_test(NAME game_${seed}_unwaived COMMAND sanquan_game --rules 3 --seeds ${seed} --no-waiver ${waiver} --expect ${loss} --brief)
  set_tests_properties(game_${seed}_waived game_${seed}_unwaived PROPERTIES TIMEOUT 120 LABELS game)
endforeach()

add_test(NAME game_twenty_minutes COMMAND sanquan_game --seeds 1000 --seconds 1200)
set_tests_properties(game_twenty_minutes PROPERTIES TIMEOUT 1800 LABELS "game;long" COST 1200)

sanquan_allow_for_sanitizers()
