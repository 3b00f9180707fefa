sanquan_library(referee_judge FOLDERS . DEPENDS sanquan_model HEADERS commands)
