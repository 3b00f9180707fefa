add_compile_options(${SANQUAN_INLINING})

sanquan_library(
  contracts
  FOLDERS core+odrl+parties+money+tenders+bank+invoices rights+quotas policy+gate+governance+invariants+drafts+team+access+.
          assets+market+market/*+agreements+doors/*
  DEPENDS sanquan_model sanquan_proof sanquan_sealing sanquan_state_view
  PURE HEADERS pure)
