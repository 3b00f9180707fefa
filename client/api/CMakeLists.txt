find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

set(folder ${PROJECT_BINARY_DIR}/generated/client/api)
file(GLOB documents CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.yaml)
list(TRANSFORM documents REPLACE "(.+)\\.yaml" "${folder}/\\1.h" OUTPUT_VARIABLE headers)
add_custom_command(
  OUTPUT ${folder}/shapes.cc ${folder}/answers.h ${folder}/requests.cc ${folder}/requests.h ${headers}
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/make_views.py ${PROJECT_BINARY_DIR}/generated
  DEPENDS make_views.py request_code.py view_model.py ${documents} ${PROJECT_SOURCE_DIR}/docs/openapi.yaml ${PROJECT_SOURCE_DIR}/scripts/yaml_subset.py
  COMMENT "Generating the requests and the views of answers"
  VERBATIM)
add_custom_target(sanquan_api_sources DEPENDS ${folder}/shapes.cc)
# The precompiled headers and the checks that compile nothing wait for that one target.
add_dependencies(sanquan_wire_sources sanquan_api_sources)

sanquan_library(
  api
  SOURCES request.cc shape.cc view.cc ${folder}/requests.cc ${folder}/shapes.cc
  DEPENDS sanquan_wire Boost::json
  PRIVATE_DEPENDS sanquan_client
  HEADERS commands)
