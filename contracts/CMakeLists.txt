add_compile_options(${SANQUAN_INLINING})

sanquan_library(
  contracts
  FOLDERS . core odrl parties money tenders rights policy governance assets market agreements invariants quotas
          doors/office doors/content doors/ownership doors/stop doors/right doors/payment doors/substance
  DEPENDS sanquan_model sanquan_proof sanquan_sealing sanquan_state_view
  PURE HEADERS pure)
