add_compile_options(${SANQUAN_INLINING})

sanquan_library(
  contracts
  FOLDERS core+odrl+parties+money+tenders rights+quotas policy+gate+governance assets+market+agreements bank+invoices doors/* invariants+.
  DEPENDS sanquan_model sanquan_proof sanquan_sealing sanquan_state_view
  PURE HEADERS pure)
