# What is installed beside the programs, and the target `pack`, which packs the three components.
set(documents share/doc/sanquan)
# Messages name documents by their path in the source tree, so that layout is kept.
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION ${documents} COMPONENT programs)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/network-config DESTINATION ${documents} COMPONENT programs PATTERN packaging EXCLUDE)
foreach(file README.md README.zh.md CHANGELOG.md SECURITY.md consensus/SPEC.md contracts/versions.def)
  get_filename_component(folder ${documents}/${file} DIRECTORY)
  install(FILES ${PROJECT_SOURCE_DIR}/${file} DESTINATION ${folder} COMPONENT programs)
endforeach()
install(PROGRAMS ${PROJECT_SOURCE_DIR}/scripts/mail_event.py ${PROJECT_SOURCE_DIR}/scripts/sm2_signer.py
        DESTINATION ${documents}/scripts COMPONENT programs)
install(CODE "execute_process(COMMAND python3 \"${CMAKE_CURRENT_SOURCE_DIR}/mend_links.py\" \"${PROJECT_SOURCE_DIR}\"
              \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${documents}\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT programs)
install(FILES completion.bash DESTINATION share/bash-completion/completions RENAME sanquan COMPONENT programs)
install(FILES ../node.example.toml DESTINATION share/doc/sanquan-node/examples COMPONENT node)
# Only the packages and the tarball get the units, which need a known path, and for a node a user.
install(FILES sanquan-serve@.service sanquan-portal.service sanquan-mirror.service sanquan-watch.service
              sanquan-backup.service sanquan-backup.timer sanquan-jobs.service sanquan-jobs.timer
        DESTINATION lib/systemd/system COMPONENT programs EXCLUDE_FROM_ALL)
install(PROGRAMS serve/sanquan-serve-generator DESTINATION lib/systemd/system-generators COMPONENT programs EXCLUDE_FROM_ALL)
install(PROGRAMS serve/own-folder hand-over back-up DESTINATION lib/sanquan COMPONENT programs EXCLUDE_FROM_ALL)
install(FILES sanquan-node@.service sanquan-node-backup@.service sanquan-node-backup@.timer
        DESTINATION lib/systemd/system COMPONENT node EXCLUDE_FROM_ALL)

function(sanquan_manuals program component)
  install(DIRECTORY DESTINATION share/man/man1 COMPONENT ${component})
  install(CODE "execute_process(COMMAND python3 \"${CMAKE_CURRENT_SOURCE_DIR}/make_manuals.py\" \"$<TARGET_FILE:${program}>\"
                \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/share/man/man1\" COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${component})
endfunction()
sanquan_manuals(sanquan programs)
sanquan_manuals(sanquan-node node)

install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${documents} RENAME copyright COMPONENT programs)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/sanquan-node RENAME copyright COMPONENT node)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION share/doc/libsanquan-dev RENAME copyright COMPONENT library)

if(SANQUAN_TRAINING OR SANQUAN_TESTS)
  sanquan_program(train_market SOURCES training/train_market.cc DEPENDS sanquan_contracts)
  sanquan_headers(train_market hot)
endif()

# Debian requires an address. This one receives no mail, so set your own if you publish packages.
set(CPACK_PACKAGE_CONTACT "Sanquan maintainers <maintainers@sanquan.invalid>"
    CACHE STRING "The packages' maintainer, as NAME <ADDRESS>")
add_custom_target(pack python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/pack.py ${PROJECT_BINARY_DIR} ${PROJECT_BINARY_DIR}/packages
                  USES_TERMINAL VERBATIM)
add_dependencies(pack sanquan sanquan-node ${SANQUAN_PACKAGE_TARGETS})
if(SANQUAN_CONSOLE)
  add_dependencies(pack console)
endif()
