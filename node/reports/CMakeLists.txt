sanquan_library(reports FOLDERS journal+alerts+books COLD steps+.+bank DEPENDS sanquan_contracts PURE HEADERS pure)
