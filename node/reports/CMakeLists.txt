sanquan_library(reports FOLDERS journal+alerts+books+deals subjects COLD steps+.+bank DEPENDS sanquan_contracts PURE HEADERS pure)
