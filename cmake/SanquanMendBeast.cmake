# SECURITY: Beast 1.81 asserts that five bytes have come when it looks at a body's last chunk again, but "0\r\n" has only three.
# Our programs keep assertions, so any peer could end one by sending an empty chunked body byte by byte.
# A corrected copy of that file lies among the generated headers, which come before the system's. All other assertions stay.
function(sanquan_mend_beast)
  set(name boost/beast/http/impl/basic_parser.ipp)
  get_target_property(folders Boost::headers INTERFACE_INCLUDE_DIRECTORIES)
  find_file(original ${name} PATHS ${folders} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE REQUIRED)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${original})
  file(READ ${original} text)
  string(REPLACE "BOOST_ASSERT(n >= 5)" "BOOST_ASSERT(n >= 3)" text "${text}")
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/${name} CONTENT "@text@" @ONLY)
endfunction()

sanquan_mend_beast()
