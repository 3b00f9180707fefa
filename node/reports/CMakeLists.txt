sanquan_library(reports FOLDERS journal+alerts COLD steps+. DEPENDS sanquan_contracts PURE HEADERS pure)
