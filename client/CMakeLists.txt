add_subdirectory(lib)
if(SANQUAN_PROGRAMS)
  add_subdirectory(cli)
endif()
