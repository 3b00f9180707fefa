sanquan_library(console_files SOURCES console_files.cc DEPENDS sanquan_base)
