sanquan_library(base SOURCES amount.cc assert.cc bytes.cc checksum.cc error.cc host_name.cc rfc3339.cc text.cc DEPENDS tl::expected)
