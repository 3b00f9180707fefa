# What `cmake --install` puts on a machine: the programs, and libsanquan (client library and verifier, no node code) as
# a CMake package: find_package(sanquan) gives sanquan::client and sanquan::proof.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

sanquan_closure(SANQUAN_PACKAGE_TARGETS sanquan_client sanquan_proof sanquan_state_proof)
foreach(target ${SANQUAN_PACKAGE_TARGETS})
  string(REGEX REPLACE "^sanquan_" "" exported ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${exported})
  add_library(sanquan::${exported} ALIAS ${target}) # the same names under FetchContent
endforeach()

install(TARGETS ${SANQUAN_PACKAGE_TARGETS} EXPORT sanquan ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library)
install(EXPORT sanquan NAMESPACE sanquan:: FILE sanquanTargets.cmake
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/sanquan COMPONENT library)
configure_package_config_file(cmake/sanquanConfig.cmake.in ${PROJECT_BINARY_DIR}/sanquanConfig.cmake
                              INSTALL_DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/sanquan)
write_basic_package_version_file(${PROJECT_BINARY_DIR}/sanquanConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES ${PROJECT_BINARY_DIR}/sanquanConfig.cmake ${PROJECT_BINARY_DIR}/sanquanConfigVersion.cmake
        DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/sanquan COMPONENT library)

foreach(folder ledger/base ledger/crypto ledger/codec ledger/model ledger/proof client/lib)
  install(DIRECTORY ${PROJECT_SOURCE_DIR}/${folder}/ DESTINATION include/sanquan/${folder} COMPONENT library
          FILES_MATCHING PATTERN "*.h" PATTERN "*.def"
          PATTERN toml_parser.h EXCLUDE)  # for our own files; needs toml++
endforeach()
install(DIRECTORY ${PROJECT_BINARY_DIR}/generated/ledger/codec/ DESTINATION include/sanquan/ledger/codec
        COMPONENT library FILES_MATCHING PATTERN "*.pb.h")

if(SANQUAN_PROGRAMS)
  install(TARGETS sanquan RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT programs)
  install(TARGETS sanquan-node RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT node)
endif()
