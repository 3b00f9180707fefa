add_subdirectory(judge)

file(GLOB players CONFIGURE_DEPENDS players/*.cc)
sanquan_program(sanquan_referee SOURCES ${players} DEPENDS sanquan_referee_judge sanquan_game_play)
target_compile_definitions(sanquan_referee PRIVATE SANQUAN_PLAYS="${CMAKE_CURRENT_SOURCE_DIR}/plays")
sanquan_unite_all(sanquan_referee)
sanquan_headers(sanquan_referee commands)
sanquan_hot_first(sanquan_referee)
sanquan_link_like_node(sanquan_referee)

add_test(NAME referee_no_breach COMMAND sanquan_referee --seeds 1..200)
add_test(NAME referee_known_harms COMMAND sanquan_referee --rules 4 --harm all)
add_test(NAME referee_mended_harms COMMAND sanquan_referee --harm all)
# These end as soon as they have seen everything.
add_test(NAME referee_coverage COMMAND sanquan_referee --seeds 1..6000 --coverage)
add_test(NAME referee_breaches_of_version_4
         COMMAND sanquan_referee --rules 4 --seeds 1..2000 --brief --expect value --expect keys --expect stops --expect departure)
add_test(NAME referee_breaches_of_version_5
         COMMAND sanquan_referee --rules 5 --three-rules --seeds 1..2000 --brief
                 --expect edition-outside --expect paid-early --expect week-cut --expect plan-unsigned --expect owner-barred)
set_tests_properties(referee_no_breach referee_known_harms referee_mended_harms referee_coverage referee_breaches_of_version_4
                     referee_breaches_of_version_5 PROPERTIES TIMEOUT 600 LABELS game)

add_test(NAME referee_inboxes COMMAND sanquan_referee --inboxes --seeds 1..20)
add_test(NAME referee_inboxes_of_version_5 COMMAND sanquan_referee --inboxes --rules 5 --seeds 21..25)
set_tests_properties(referee_inboxes referee_inboxes_of_version_5 PROPERTIES TIMEOUT 600 LABELS game)

add_test(NAME referee_2000_games COMMAND sanquan_referee --seeds 1..2000)
set_tests_properties(referee_2000_games PROPERTIES TIMEOUT 1800 LABELS "game;long" COST 400)

sanquan_allow_for_sanitizers()
