# How this project's own targets are compiled: warnings, launchers, the library helper, the protobuf helper.

find_program(CCACHE ccache)
if(CCACHE)
  # Paths below this checkout count by where they stand in it, so that every checkout of a machine takes from one cache.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=true CCACHE_PCH_EXTSUM=true
                                  CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
  # Unity files include by absolute path. Every assertion would name this checkout, and no other could use the result.
  add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
endif()
find_program(MOLD mold)
if(MOLD)
  add_link_options(-fuse-ld=mold)
endif()

option(SANQUAN_WERROR "Treat warnings as errors" OFF)

set(SANQUAN_WARNINGS
    -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion -Wold-style-cast -Wnon-virtual-dtor
    -Woverloaded-virtual -Wimplicit-fallthrough -Wswitch-enum)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # gcc 12 reports values inside tl::expected and std::optional as maybe uninitialised; clang and asan cover this.
  list(APPEND SANQUAN_WARNINGS -Wduplicated-cond -Wlogical-op -Wno-maybe-uninitialized)
elseif(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  # clang 19 blames every caller of std::stable_sort for a deprecated function inside libstdc++ 12; gcc covers this.
  list(APPEND SANQUAN_WARNINGS -Wthread-safety -Wno-deprecated-declarations)
endif()
# The code is kept free of the warnings of gcc 12 and clang 19. What a later compiler adds must not stop somebody's ./demo.
set(SANQUAN_FIRST_UNTRIED_GNU 13)
set(SANQUAN_FIRST_UNTRIED_Clang 20)
if(SANQUAN_WERROR AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL "${SANQUAN_FIRST_UNTRIED_${CMAKE_CXX_COMPILER_ID}}")
  message(STATUS "This compiler's warnings do not stop the build, unless you set CMAKE_COMPILE_WARNING_AS_ERROR")
elseif(SANQUAN_WERROR)
  list(APPEND SANQUAN_WARNINGS -Werror)
endif()

add_compile_definitions(_GLIBCXX_ASSERTIONS)

# In position-independent code gcc otherwise inlines no function that has a public name.
set(SANQUAN_INLINING -fno-semantic-interposition -fno-plt)

option(SANQUAN_UNITY "Compile the files of a folder together" OFF)

# Nine tenths of the compile time of these folders go into reading the same headers and templates again, file by file.
# Off in the presets dev and clang: there each file must include what it uses. Names in anonymous namespaces must
# differ within a unit.
function(sanquan_unite target)
  file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR})
  if(NOT SANQUAN_UNITY)
    return()
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 20)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU") # it takes the included files for headers
    target_compile_options(${target} PRIVATE -Wno-subobject-linkage)
  endif()
  # Under sanitizers JSON, TOML, HTTP and command lines take three times as long to optimise.
  if(CMAKE_BUILD_TYPE STREQUAL "Debug"
     AND (folder MATCHES "gateway|client" OR target MATCHES "^sanquan(-node|_node_config|_node_net|_vectors)$"))
    sanquan_unoptimised(${target})
  endif()
endfunction()

set(SANQUAN_UNOPTIMISED -O0 -U_FORTIFY_SOURCE)

# For code that takes longer to optimise than to run. Keep it out of what is measured: the linker takes the first copy
# of an inline function that it meets, and that may be the slow one.
function(sanquan_unoptimised target)
  target_compile_options(${target} PRIVATE ${SANQUAN_UNOPTIMISED})
endfunction()

# sanquan_units(OUT UNITS...): the .cc files of UNITS, each of which a unity build compiles at once. A unit is a list of folders
# and files, joined by `+`. A file belongs to the last unit that names it.
function(sanquan_units out)
  set(all)
  foreach(unit ${ARGN})
    string(REPLACE "+" ";" patterns ${unit})
    list(GET patterns 0 first)
    string(MAKE_C_IDENTIFIER ${first} group)
    list(TRANSFORM patterns APPEND /*.cc)
    list(TRANSFORM patterns REPLACE "\\.cc/.*" .cc)
    foreach(pattern ${patterns})
      file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${pattern})
      if(NOT files)
        message(FATAL_ERROR "No file matches ${pattern} in ${CMAKE_CURRENT_SOURCE_DIR}")
      endif()
      set_source_files_properties(${files} PROPERTIES UNITY_GROUP ${group})
      list(APPEND all ${files})
    endforeach()
  endforeach()
  list(REMOVE_DUPLICATES all)
  set(${out} ${all} PARENT_SCOPE)
endfunction()

# sanquan_library(NAME [SOURCES files...] [FOLDERS units... [COLD units...] [EXCEPT files...]] [DEPENDS targets...] [PURE] [HOTTEST] [HEADERS list]):
# a static library `sanquan_NAME` over the source root. sanquan_units says what a unit is.
# COLD units hold code that no transaction passes; a quick build does not optimise them. A file that FOLDERS names too stays optimised.
# PURE libraries are compiled without exceptions; scripts/check_purity.sh inspects their symbols.
# HOTTEST libraries hold the inner loops. A quick build gives -O2 to them alone, so they cannot name HEADERS.
# ALONE names files that stay out of a unity build, because their private names clash with a neighbour's.
# HEADERS names the precompiled headers that the library starts from (SanquanQuickBuild.cmake).
function(sanquan_library name)
  cmake_parse_arguments(ARG "PURE;HOTTEST" "HEADERS" "SOURCES;FOLDERS;COLD;EXCEPT;ALONE;DEPENDS;PRIVATE_DEPENDS" ${ARGN})
  sanquan_units(cold ${ARG_COLD})
  sanquan_units(hot ${ARG_FOLDERS})
  list(REMOVE_ITEM hot ${ARG_EXCEPT})
  list(REMOVE_ITEM cold ${ARG_EXCEPT} ${hot})
  set_source_files_properties(${ARG_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  if(NOT cold OR NOT SANQUAN_QUICK_BUILD)
    sanquan_archive(sanquan_${name} "${ARG_HEADERS}" ${ARG_SOURCES} ${hot} ${cold})
    return()
  endif()
  # The cold half is an archive of its own, so that sanquan_hot_first can put it last.
  sanquan_archive(sanquan_${name} "${ARG_HEADERS}" ${ARG_SOURCES} ${hot})
  sanquan_archive(sanquan_${name}_cold commands ${cold})
  target_link_libraries(sanquan_${name} INTERFACE sanquan_${name}_cold)
  target_link_libraries(sanquan_${name}_cold INTERFACE sanquan_${name})
endfunction()

# sanquan_archive(TARGET HEADERS FILES...): one archive of sanquan_library, whose arguments it reads.
function(sanquan_archive target headers)
  add_library(${target} STATIC ${ARGN})
  target_include_directories(${target} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<INSTALL_INTERFACE:include/sanquan>)
  target_compile_options(${target} PRIVATE ${SANQUAN_WARNINGS})
  target_link_libraries(${target} PUBLIC ${ARG_DEPENDS} PRIVATE ${ARG_PRIVATE_DEPENDS})
  if(ARG_PURE)
    target_compile_options(${target} PRIVATE -fno-exceptions)
  endif()
  if(ARG_HOTTEST AND SANQUAN_QUICK_BUILD)
    target_compile_options(${target} PRIVATE -O2)
  endif()
  if(ARG_PURE AND headers STREQUAL "commands")
    sanquan_unoptimised(${target}) # those headers were compiled with exceptions
  elseif(headers)
    sanquan_headers(${target} ${headers})
  endif()
  sanquan_unite(${target})
  if(ARG_FOLDERS)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  endif()
endfunction()

# sanquan_protobuf(TARGET FILES...): a library of generated messages; headers are included as
# "ledger/codec/block.pb.h" and count as system headers.
function(sanquan_protobuf target)
  set(outputs)
  foreach(file ${ARGN})
    file(RELATIVE_PATH relative ${PROJECT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/${file})
    string(REGEX REPLACE "\\.proto$" "" stem ${relative})
    set(out ${PROJECT_BINARY_DIR}/generated/${stem}.pb)
    add_custom_command(
      OUTPUT ${out}.cc ${out}.h
      COMMAND ${CMAKE_COMMAND} -E make_directory ${PROJECT_BINARY_DIR}/generated
      COMMAND protobuf::protoc --proto_path=${PROJECT_SOURCE_DIR} --cpp_out=${PROJECT_BINARY_DIR}/generated
              ${relative}
      WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
      DEPENDS ${PROJECT_SOURCE_DIR}/${relative})
    list(APPEND outputs ${out}.cc ${out}.h)
  endforeach()
  add_custom_target(${target}_sources DEPENDS ${outputs})
  add_library(${target} STATIC ${outputs})
  add_dependencies(${target} ${target}_sources)
  sanquan_headers(${target} pure)
  sanquan_unite(${target})
  if(SANQUAN_FUZZ) # with the fuzzer's counters, clang takes many minutes to optimise this one unit
    sanquan_unoptimised(${target})
  endif()
  # protoc gives two tables the same name in every file.
  set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0 UNITY_BUILD_UNIQUE_ID SANQUAN_FILE UNITY_BUILD_CODE_BEFORE_INCLUDE [[
#include <google/protobuf/generated_message_reflection.h>
#define SANQUAN_JOIN(name, file) name##file
#define SANQUAN_OF(name, file) SANQUAN_JOIN(name, file)
#define schemas SANQUAN_OF(schemas, SANQUAN_FILE)
#define file_default_instances SANQUAN_OF(instances, SANQUAN_FILE)]])
  target_include_directories(${target} SYSTEM PUBLIC $<BUILD_INTERFACE:${PROJECT_BINARY_DIR}/generated>
                                                     $<INSTALL_INTERFACE:include/sanquan>)
  set(library protobuf::libprotobuf)
  if(STATIC_PROTOBUF)
    set(library $<BUILD_INTERFACE:$<IF:$<BOOL:$<TARGET_PROPERTY:SANQUAN_OWN_PROTOBUF>>,${STATIC_PROTOBUF},${library}>> $<INSTALL_INTERFACE:${library}>)
  endif()
  target_link_libraries(${target} PUBLIC ${library} sanquan_base)
endfunction()

# sanquan_program(NAME SOURCES... DEPENDS targets...): an executable with the project's warnings.
function(sanquan_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_compile_options(${name} PRIVATE ${SANQUAN_WARNINGS})
  target_link_libraries(${name} PRIVATE ${ARG_DEPENDS})
endfunction()

# sanquan_closure(OUT TARGETS...): our own targets that TARGETS link, directly or not.
function(sanquan_closure out)
  set(open ${ARGN})
  set(closed)
  while(open)
    list(POP_FRONT open target)
    if(target IN_LIST closed)
      continue()
    endif()
    list(APPEND closed ${target})
    get_target_property(linked ${target} LINK_LIBRARIES)
    foreach(item ${linked})
      if(item MATCHES "^sanquan_" AND TARGET ${item})
        list(APPEND open ${item})
      endif()
    endforeach()
  endwhile()
  set(${out} ${closed} PARENT_SCOPE)
endfunction()
