sanquan_library(reports FOLDERS journal alerts . DEPENDS sanquan_contracts PURE HEADERS pure)
