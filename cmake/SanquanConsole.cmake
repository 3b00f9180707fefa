# The target `console` builds the npm workspace in client/. The programs do not depend on it: they look for its result in
# ../share/sanquan/console when they start, in the build folder as in an installation.
set(SANQUAN_CONSOLE_DIR ${PROJECT_BINARY_DIR}/share/sanquan/console)

file(GLOB web_settings CONFIGURE_DEPENDS LIST_DIRECTORIES false client/package*.json client/console/* client/typescript/*)
file(GLOB_RECURSE web_sources CONFIGURE_DEPENDS client/console/src/* client/console/plugins/* client/console/public/*
     client/typescript/src/*)
list(FILTER web_sources EXCLUDE REGEX /src/generated/)
# Types, codes and words are generated from these.
file(GLOB web_definitions ledger/codec/*.proto ledger/base/codes/*.def contracts/*.def docs/openapi.yaml
     ledger/display/words/*.tsv client/cli/operations/table/*.cc ledger/model/actors.def network-config/codes/*.csv
     ledger/model/tables.def node/reports/duties.def)

add_custom_command(
  OUTPUT ${SANQUAN_CONSOLE_DIR}/index.html ${SANQUAN_CONSOLE_DIR}/verify.html
  COMMAND ${PROJECT_SOURCE_DIR}/scripts/install_npm_deps.sh
  COMMAND ${CMAKE_COMMAND} -E env SANQUAN_CONSOLE_DIR=${SANQUAN_CONSOLE_DIR} npm run build
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/client
  DEPENDS ${web_settings} ${web_sources} ${web_definitions}
  COMMENT "Building the web console"
  VERBATIM)
add_custom_target(console ALL DEPENDS ${SANQUAN_CONSOLE_DIR}/index.html)

# The files carry hashes in their names, so those of earlier versions would pile up.
install(CODE [[file(REMOVE_RECURSE "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/share/sanquan/console/assets")]] COMPONENT programs)
install(DIRECTORY ${SANQUAN_CONSOLE_DIR} DESTINATION share/sanquan COMPONENT programs)
