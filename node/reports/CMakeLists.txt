sanquan_library(reports FOLDERS journal alerts steps . DEPENDS sanquan_contracts PURE HEADERS pure)
