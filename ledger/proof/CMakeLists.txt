sanquan_library(proof SOURCES merkle.cc merkle_log.cc DEPENDS sanquan_crypto)
sanquan_library(state_proof SOURCES state_entry.cc state_proof.cc DEPENDS sanquan_base sanquan_crypto)
# What a client verifies with the genesis digest alone.
sanquan_library(voucher SOURCES merkle_path.cc restart_order.cc trade_voucher.cc trust.cc voucher.cc ALONE trust.cc
                DEPENDS sanquan_model sanquan_proof sanquan_state_proof
                HEADERS hot)
sanquan_library(sealing SOURCES bad_chunk.cc sealed_copy.cc DEPENDS sanquan_proof sanquan_wire)
