# SECURITY: Beast 1.81 asserts that five bytes have come when it looks at a body's last chunk again, but "0\r\n" has only three.
# Our programs keep assertions, so any peer could end one by sending an empty chunked body byte by byte.
# A corrected copy of that file lies among the generated headers, which come before the system's. All other assertions stay.
function(sanquan_mend_beast)
  set(name boost/beast/http/impl/basic_parser.ipp)
  get_target_property(folders Boost::headers INTERFACE_INCLUDE_DIRECTORIES)
  find_file(original ${name} PATHS ${folders} NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH NO_CACHE REQUIRED)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${original})
  file(READ ${original} unchanged)
  string(REPLACE "BOOST_ASSERT(n >= 5)" "BOOST_ASSERT(n >= 3)" text "${unchanged}")
  # Boost 1.86 has the correction itself, and a distribution may have applied it to an older version.
  if(text STREQUAL unchanged AND Boost_VERSION VERSION_LESS 1.86)
    message(WARNING "The security patch for Boost ${Boost_VERSION} matches nothing in ${original}. "
                    "Unless that file is already corrected, an empty chunked HTTP body can stop a server. "
                    "Check the assertions of parse_chunk_header there, or use Boost 1.86 or later.")
  endif()
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/generated/${name} CONTENT "@text@" @ONLY)
endfunction()

sanquan_mend_beast()
