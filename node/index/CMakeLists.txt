sanquan_library(index FOLDERS . DEPENDS sanquan_model sanquan_node_log sanquan_reports sanquan_state_view sanquan_store
                PRIVATE_DEPENDS Threads::Threads HEADERS hot)
