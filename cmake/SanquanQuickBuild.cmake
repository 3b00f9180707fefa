# The option SANQUAN_QUICK_BUILD: precompiled headers, and no optimisation for code that takes longer to optimise than to run.
# The preset `ci` sets it, so that ./demo and ./check start sooner. Packages and the preset `release` optimise everything.

cmake_dependent_option(SANQUAN_QUICK_BUILD "Precompile library headers and leave cold code unoptimised" OFF
                       "SANQUAN_PROGRAMS;CMAKE_CXX_COMPILER_ID STREQUAL GNU" OFF)

# Only libraries, their instances and generated code belong in these lists. With one of our own headers, an edit would rebuild everything.
set(SANQUAN_HEADERS_pure algorithm array charconv functional map memory optional set span string variant vector tl/expected.hpp
    ledger/base/instances.h)
foreach(message agreement block genesis proof state_asset state_market state_party state_policy transaction)
  list(APPEND SANQUAN_HEADERS_pure ledger/codec/${message}.pb.h)
endforeach()
set(SANQUAN_HEADERS_hot ${SANQUAN_HEADERS_pure} chrono condition_variable deque filesystem fstream mutex shared_mutex sstream thread
    ledger/codec/peer.pb.h boost/json/array.hpp boost/json/object.hpp boost/json/serialize.hpp)
set(SANQUAN_HEADERS_commands ${SANQUAN_HEADERS_hot} iostream fmt/core.h)
set(SANQUAN_HEADERS_tests ${SANQUAN_HEADERS_hot} future random google/protobuf/text_format.h catch2/catch.hpp)

# These passes of -O1 take an eighth of the compile time. The inner loops keep them, because HOTTEST libraries use no header list.
set(SANQUAN_FEWER_PASSES -fno-tree-pta -fno-ipa-modref -fno-dse -fno-tree-dominator-opts -fno-thread-jumps -fno-forward-propagate
    -fno-tree-loop-optimize -fira-region=one)
# Even at -O0 gcc tracks where each object's life ends, which only saves some stack there.
set(SANQUAN_NO_LIFETIMES -fstack-reuse=none -fno-lifetime-dse)

# gcc accepts a precompiled header only with the flags that made it, so each list goes with one way of compiling.
set(SANQUAN_FLAGS_pure ${SANQUAN_FEWER_PASSES} -fno-exceptions)
set(SANQUAN_FLAGS_hot ${SANQUAN_FEWER_PASSES})
set(SANQUAN_FLAGS_commands ${SANQUAN_UNOPTIMISED} ${SANQUAN_NO_LIFETIMES})
set(SANQUAN_FLAGS_tests ${SANQUAN_UNOPTIMISED} ${SANQUAN_NO_LIFETIMES})

if(SANQUAN_QUICK_BUILD)
  # A node spends three quarters of its time in the kernel and the system's libraries, and -O2 takes half as long again to compile.
  add_compile_options(-O1)
  # gcc would otherwise collect its garbage from 128 MB on, again and again in a large unit.
  add_compile_options(--param=ggc-min-heapsize=1048576)
  # It makes no function of each std::move and std::forward, even where it does not optimise.
  add_compile_options(-ffold-simple-inlines)
  if(NOT CMAKE_CROSSCOMPILING) # gcc is a little faster with the node's allocator
    list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env LD_PRELOAD=${JEMALLOC_LIBRARY})
  endif()
endif()

# sanquan_headers(TARGET pure|hot|commands|tests): TARGET starts from that list of headers. The last two also leave it
# unoptimised; see sanquan_hot_first.
function(sanquan_headers target list)
  if(NOT SANQUAN_QUICK_BUILD)
    return()
  endif()
  set(maker sanquan_headers_${list})
  if(NOT TARGET ${maker})
    file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cc CONTENT "")
    add_library(${maker} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cc)
    list(TRANSFORM SANQUAN_HEADERS_${list} REPLACE ".+" "<\\0>" OUTPUT_VARIABLE headers)
    target_precompile_headers(${maker} PRIVATE ${headers})
    set_property(TARGET ${maker} PROPERTY CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/cmake/header_sum.sh)
    target_include_directories(${maker} PRIVATE ${PROJECT_SOURCE_DIR})
    add_dependencies(${maker} sanquan_wire_sources)
    sanquan_compile_as(${maker} ${list})
  endif()
  target_precompile_headers(${target} REUSE_FROM ${maker})
  sanquan_compile_as(${target} ${list})
  get_target_property(type ${target} TYPE)
  if(type STREQUAL "EXECUTABLE")
    target_compile_options(${target} PRIVATE -fPIC) # as the headers were compiled; CMake chooses -fPIE
  endif()
endfunction()

# -Wpedantic changes a predefined macro, and ccache needs -fpch-preprocess.
function(sanquan_compile_as target list)
  target_compile_options(${target} PRIVATE ${SANQUAN_FLAGS_${list}} -Wpedantic -fpch-preprocess)
  target_include_directories(${target} SYSTEM PRIVATE ${PROJECT_BINARY_DIR}/generated)
  foreach(library Boost::json Boost::container fmt::fmt)
    target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${library},INTERFACE_COMPILE_DEFINITIONS>)
  endforeach()
endfunction()

# The linker keeps the first copy of an inline function that it meets. This names PROGRAM's optimised libraries ahead of all
# other code; otherwise they would call the slow copies of the unoptimised files. Only mold takes libraries in any order.
function(sanquan_hot_first program)
  if(NOT SANQUAN_QUICK_BUILD OR NOT MOLD)
    return()
  endif()
  sanquan_closure(libraries ${program})
  list(REMOVE_ITEM libraries ${program})
  foreach(library ${libraries})
    get_target_property(options ${library} COMPILE_OPTIONS)
    if("-O2" IN_LIST options)
      target_link_options(${program} BEFORE PRIVATE $<TARGET_FILE:${library}>)
    elseif(NOT "-O0" IN_LIST options)
      target_link_options(${program} PRIVATE $<TARGET_FILE:${library}>)
    endif()
  endforeach()
endfunction()
