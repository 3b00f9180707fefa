add_subdirectory(lib)
if(SANQUAN_PROGRAMS)
  add_subdirectory(api)
  add_subdirectory(support)
  add_subdirectory(import)
  add_subdirectory(inspect)
  add_subdirectory(books)
  add_subdirectory(bank)
  add_subdirectory(seller)
  add_subdirectory(trade)
  add_subdirectory(cli)

  file(GLOB migration_files CONFIGURE_DEPENDS mirror/sql/*.sql)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${migration_files})
  foreach(file ${migration_files})
    file(READ ${file} sql)
    string(APPEND MIGRATIONS "R\"migration(${sql})migration\",\n")
  endforeach()
  configure_file(mirror/embedded_migrations.cc.in ${CMAKE_CURRENT_BINARY_DIR}/embedded_migrations.cc @ONLY)
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/embedded_migrations.cc PROPERTIES UNITY_GROUP notices)
  # These folders share a library, because each further unit costs seconds to compile.
  sanquan_library(
    services
    FOLDERS notices+portal+portal/local+mirror+backup
    SOURCES ${CMAKE_CURRENT_BINARY_DIR}/embedded_migrations.cc
    DEPENDS sanquan_support sanquan_trade
    PRIVATE_DEPENDS sanquan_bank sanquan_console_files sanquan_http OpenSSL::Crypto PkgConfig::LIBPQ Threads::Threads
    HEADERS commands)
endif()
