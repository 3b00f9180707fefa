# What contracts link: pure. The authenticated tree is sanquan_state.
sanquan_library(state_view SOURCES kept_records.cc key_numbers.cc overlay.cc read_cache.cc read_view.cc DEPENDS sanquan_base PURE HOTTEST)
sanquan_library(state SOURCES chain_cursor.cc chain_view.cc delta_writer.cc entry_cache.cc log_entry.cc log_walk.cc read_meter.cc record_format.cc
                state_base.cc state_builder.cc state_chunk.cc state_delta.cc state_index.cc state_outline.cc state_prover.cc
                sorted_keys.cc state_version.cc touch_plan.cc twig_cache.cc twig_frontier.cc
                DEPENDS sanquan_state_view sanquan_state_proof HOTTEST)
