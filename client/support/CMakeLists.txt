sanquan_library(
  support
  FOLDERS .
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
