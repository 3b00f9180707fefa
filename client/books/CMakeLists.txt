sanquan_library(books FOLDERS . DEPENDS sanquan_support sanquan_import PRIVATE_DEPENDS PkgConfig::WORKBOOKS HEADERS commands)
