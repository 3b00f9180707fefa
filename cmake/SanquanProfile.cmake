# The option SANQUAN_OPTIMISE, which the preset `package` sets: link-time optimisation for the node, and profile-guided
# optimisation for the rules and the libraries below them. Include it after the last of those libraries.
#
# The profile comes from a second build in training/, which runs network-config/packaging/training/train_market.cc.
# It counts branches alone. Those are the same on every run, whereas addresses and times are not, so a package can still be reproduced.
cmake_dependent_option(SANQUAN_OPTIMISE "Optimise at link time and from a profile" OFF "SANQUAN_PROGRAMS;CMAKE_CXX_COMPILER_ID STREQUAL GNU" OFF)
if(NOT SANQUAN_OPTIMISE AND NOT SANQUAN_TRAINING)
  return()
endif()

sanquan_closure(trained sanquan_contracts)
list(REMOVE_ITEM trained sanquan_crypto) # which branches it takes depends on the processor
# gcc otherwise tells functions apart by their paths, which differ between the two builds.
set(counting -fno-profile-values --param=profile-func-internal-id=1)

if(SANQUAN_TRAINING)
  foreach(target ${trained})
    target_compile_options(${target} PRIVATE -fprofile-generate ${counting})
    target_link_options(${target} INTERFACE $<BUILD_INTERFACE:-fprofile-generate>)
  endforeach()
  return()
endif()

set(settings -DSANQUAN_TRAINING=ON -DSANQUAN_TESTS=OFF -DSANQUAN_CONSOLE=OFF -DCCACHE=OFF)
string(TOUPPER CMAKE_CXX_FLAGS_${CMAKE_BUILD_TYPE} flags_of_type)
foreach(name CMAKE_BUILD_TYPE CMAKE_CXX_COMPILER CMAKE_CXX_FLAGS ${flags_of_type} SANQUAN_UNITY)
  list(APPEND settings "-D${name}=${${name}}")
endforeach()
# gcc writes the counts beside each object, and looks for them there.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/training)
add_custom_target(profile
  COMMAND ${CMAKE_COMMAND} -S ${PROJECT_SOURCE_DIR} -B . -G ${CMAKE_GENERATOR} ${settings}
  COMMAND ${CMAKE_COMMAND} --build . --target train_market
  COMMAND find . -name *.gcda -delete
  COMMAND bin/train_market
  COMMAND find . -name *.gcda -exec cp --parents --target-directory=.. {} +
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR}/training USES_TERMINAL VERBATIM)
foreach(target ${trained})
  add_dependencies(${target} profile)
  # What the market never calls is optimised as usual. The generated sources stand elsewhere in training/, which gcc takes for a change.
  target_compile_options(${target} PRIVATE -fprofile-use -fno-vpt ${counting} -fprofile-partial-training
                                           -Wno-missing-profile -Wno-coverage-mismatch)
endforeach()

# The archives of libsanquan stay plain objects, which any compiler can link.
sanquan_closure(linked_late sanquan-node)
list(REMOVE_ITEM linked_late ${SANQUAN_PACKAGE_TARGETS})
set_target_properties(${linked_late} PROPERTIES INTERPROCEDURAL_OPTIMIZATION ON)
target_link_options(sanquan PRIVATE -flto=auto) # it links some of the node's libraries
