add_compile_options(${SANQUAN_INLINING})

set(SANQUAN_CONSENSUS_SOURCES
    abstain.cc answers.cc block_table.cc certificate_rules.cc certificates.cc commit.cc describe.cc epochs.cc
    leader_schedule.cc pacemaker.cc proposing.cc record_codec.cc replica.cc restore.cc view_state.cc vote.cc
    votes.cc voting.cc)

sanquan_library(consensus SOURCES ${SANQUAN_CONSENSUS_SOURCES} DEPENDS sanquan_base PURE)

if(SANQUAN_TESTS)
  # The same sources with a switch per rule, for the tests that show what each rule prevents. Nothing else links it.
  sanquan_library(consensus_mutable SOURCES ${SANQUAN_CONSENSUS_SOURCES} rules.cc DEPENDS sanquan_base)
  target_compile_definitions(sanquan_consensus_mutable PUBLIC SANQUAN_CONSENSUS_MUTATIONS)
endif()
