sanquan_test(unit_journal IN node_test/gateway SOURCES journal_page_test.cc journal_test.cc own_deals_test.cc ../node/state_replay_test.cc LABELS unit)
sanquan_test(unit_readers IN node_test/gateway LABELS unit threads
             SOURCES background_threads_test.cc custody_test.cc extreme_operations_test.cc hidden_records_test.cc past_proofs_test.cc
                     candidates_test.cc search_words_test.cc subscriptions_test.cc)
sanquan_test(unit_gateway IN node_test/gateway SOURCES . HELPERS issued_certificate.cc LABELS unit threads)
