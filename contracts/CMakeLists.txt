add_compile_options(${SANQUAN_INLINING})

sanquan_library(
  contracts
  FOLDERS core+odrl+parties+money+tenders+bank+invoices rights+rights/*+earlier_rules/rights+quotas
          policy+gate+governance+invariants+drafts+team+access+earlier_rules/access+.
          assets+market+market/*+agreements+postconditions/*+earlier_rules/assets+earlier_rules/market+earlier_rules/agreements+earlier_rules/postconditions
  DEPENDS sanquan_model sanquan_proof sanquan_sealing sanquan_state_view
  PURE HEADERS pure)
