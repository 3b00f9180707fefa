# The program `sanquan`. Code lists are compiled in, so that the program needs no data folder.
file(READ ${PROJECT_SOURCE_DIR}/network-config/codes/sectors.csv SECTORS_CSV)
file(READ ${PROJECT_SOURCE_DIR}/network-config/codes/regions.csv REGIONS_CSV)
file(READ ${PROJECT_SOURCE_DIR}/network-config/codes/currencies.csv CURRENCIES_CSV)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
             ${PROJECT_SOURCE_DIR}/network-config/codes/sectors.csv
             ${PROJECT_SOURCE_DIR}/network-config/codes/regions.csv
             ${PROJECT_SOURCE_DIR}/network-config/codes/currencies.csv)
configure_file(founding/embedded_codes.cc.in ${CMAKE_CURRENT_BINARY_DIR}/embedded_codes.cc @ONLY)

execute_process(COMMAND git -C ${PROJECT_SOURCE_DIR} describe --always --dirty --abbrev=12
                OUTPUT_VARIABLE SANQUAN_COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT SANQUAN_COMMIT)
  set(SANQUAN_COMMIT unknown)
endif()
configure_file(build_id.cc.in ${CMAKE_CURRENT_BINARY_DIR}/build_id.cc @ONLY)
# It changes with every commit, so it stands alone.
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/build_id.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_codes.cc PROPERTIES UNITY_GROUP sell)

# Every run names 200 commands before it does anything, so this file is always optimised.
sanquan_library(subcommand SOURCES shell/subcommand.cc PRIVATE_DEPENDS CLI11::CLI11)
sanquan_library(
  cli
  FOLDERS shell+policy+bench+mirror+books+bank+health queries+operations+operations/table+reports founding+processes+proofs+network+watch+import+console+backup
          sell+provide+serve+approve+buy+inspect+call+.
  EXCEPT main.cc shell/subcommand.cc
  SOURCES ${CMAKE_CURRENT_BINARY_DIR}/build_id.cc ${CMAKE_CURRENT_BINARY_DIR}/embedded_codes.cc
  DEPENDS sanquan_support sanquan_seller sanquan_sealing sanquan_trade sanquan_bank sanquan_services sanquan_fact_money sanquan_import sanquan_subcommand fmt::fmt
  PRIVATE_DEPENDS sanquan_console_files sanquan_http CLI11::CLI11 OpenSSL::Crypto Threads::Threads
  HEADERS commands)
sanquan_program(sanquan SOURCES main.cc DEPENDS sanquan_cli)
# At each start the loader searches sixty libraries in order, for 25,000 symbols. Half of those are in these two, so they come first.
target_link_options(sanquan PRIVATE LINKER:--push-state,--no-as-needed ${CRYPTOPP_LINK_LIBRARIES} ${OPENSSL_CRYPTO_LIBRARY} LINKER:--pop-state)
