file(GLOB message_tables CONFIGURE_DEPENDS messages/*.tsv)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${message_tables})
foreach(file ${message_tables})
  file(READ ${file} text)
  string(APPEND MESSAGES "${text}\n")
endforeach()
set(embedded_messages ${CMAKE_CURRENT_BINARY_DIR}/embedded_messages.cc)
configure_file(embedded_messages.cc.in ${embedded_messages} @ONLY)
# It stands alone, so that a new row compiles nothing else.
set_source_files_properties(${embedded_messages} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)

sanquan_library(
  support
  FOLDERS .
  SOURCES ${embedded_messages}
  DEPENDS sanquan_api sanquan_client sanquan_display fmt::fmt
  PRIVATE_DEPENDS OpenSSL::Crypto Threads::Threads
  HEADERS commands)
# Every delivered byte and paid call passes through here, so it is always optimised.
sanquan_library(
  http
  FOLDERS http
  DEPENDS sanquan_support
  PRIVATE_DEPENDS CURL::libcurl OpenSSL::SSL Threads::Threads
  HEADERS hot)
if(SANQUAN_FUZZ) # otherwise a fuzzer spends its time on the branches of <regex>
  set_source_files_properties(pattern.cc PROPERTIES COMPILE_OPTIONS "-O1;-fno-sanitize=fuzzer-no-link,undefined")
endif()
