sanquan_library(bank FOLDERS statements+. DEPENDS sanquan_support sanquan_import sanquan_books HEADERS commands)
