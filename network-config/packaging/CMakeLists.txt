# What is installed beside the programs, and the Debian packages that `cpack` makes of the three components.
set(documents share/doc/sanquan)
# Messages name documents by their path in the source tree, so that layout is kept.
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION ${documents} COMPONENT programs)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/network-config DESTINATION ${documents} COMPONENT programs PATTERN packaging EXCLUDE)
foreach(file README.md README.zh.md SECURITY.md consensus/SPEC.md contracts/versions.def tests/vectors/README.md)
  get_filename_component(folder ${documents}/${file} DIRECTORY)
  install(FILES ${PROJECT_SOURCE_DIR}/${file} DESTINATION ${folder} COMPONENT programs)
endforeach()
install(PROGRAMS ${PROJECT_SOURCE_DIR}/scripts/mail_event.py ${PROJECT_SOURCE_DIR}/scripts/sm2_signer.py
        DESTINATION ${documents}/scripts COMPONENT programs)
install(CODE "execute_process(COMMAND python3 \"${CMAKE_CURRENT_SOURCE_DIR}/mend_links.py\" \"${PROJECT_SOURCE_DIR}\"
              \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${documents}\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT programs)
install(FILES completion.bash DESTINATION share/bash-completion/completions RENAME sanquan COMPONENT programs)
install(FILES ../node.example.toml DESTINATION share/doc/sanquan-node/examples COMPONENT node)
# Only the packages get the units, which need /usr/bin, and for a node the package's user.
install(FILES sanquan-serve@.service sanquan-portal.service DESTINATION lib/systemd/system COMPONENT programs EXCLUDE_FROM_ALL)
install(PROGRAMS serve/sanquan-serve-generator DESTINATION lib/systemd/system-generators COMPONENT programs EXCLUDE_FROM_ALL)
install(PROGRAMS serve/own-folder DESTINATION lib/sanquan COMPONENT programs EXCLUDE_FROM_ALL)
install(FILES sanquan-node@.service DESTINATION lib/systemd/system COMPONENT node EXCLUDE_FROM_ALL)

function(sanquan_manuals program component)
  install(DIRECTORY DESTINATION share/man/man1 COMPONENT ${component})
  install(CODE "execute_process(COMMAND python3 \"${CMAKE_CURRENT_SOURCE_DIR}/make_manuals.py\" \"$<TARGET_FILE:${program}>\"
                \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/share/man/man1\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${component})
endfunction()
sanquan_manuals(sanquan programs)
sanquan_manuals(sanquan-node node)

macro(sanquan_package component name description)
  string(TOUPPER ${component} upper)
  list(APPEND CPACK_COMPONENTS_ALL ${component})
  set(CPACK_DEBIAN_${upper}_PACKAGE_NAME ${name})
  set(CPACK_DEBIAN_${upper}_DESCRIPTION ${description})
  install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/${name} RENAME copyright COMPONENT ${component})
endmacro()

sanquan_package(programs sanquan "The command line, the web console and the manual.")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS "ca-certificates, jq")
# For the example scripts, and for rehearsing with keys in a token.
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS "python3, openssl, softhsm2, opensc")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_SOURCE_DIR}/serve/postinst)

sanquan_package(node sanquan-node "The validator and audit node, with its systemd unit.")
set(CPACK_DEBIAN_NODE_PACKAGE_DEPENDS "sanquan, passwd")
set(CPACK_DEBIAN_NODE_PACKAGE_RECOMMENDS "chrony | time-daemon")
foreach(script postinst prerm postrm)
  list(APPEND CPACK_DEBIAN_NODE_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_SOURCE_DIR}/${script})
endforeach()

sanquan_package(library libsanquan-dev "The C++ client library and proof verifier.")
set(CPACK_DEBIAN_LIBRARY_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_DEPENDS
    "libboost1.81-dev, libboost-json1.81-dev, libcrypto++-dev, libexpected-dev, libp11-kit-dev, libprotobuf-dev, libssl-dev, nettle-dev, pkg-config")

foreach(component PROGRAMS NODE)
  set(CPACK_DEBIAN_${component}_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_${component}_DEBUGINFO_PACKAGE ON)
endforeach()

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
# Debian requires an address. This one receives no mail, so set your own if you publish packages.
set(CPACK_PACKAGE_CONTACT "Sanquan maintainers <maintainers@sanquan.invalid>"
    CACHE STRING "The packages' maintainer, as NAME <ADDRESS>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "ledger for data rights")
set(CPACK_PACKAGE_CHECKSUM SHA256)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/packages)
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/stamp.cmake)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE zstd)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
include(CPack)
