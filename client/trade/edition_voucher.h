// The voucher of an edition: the voucher of a purchase, and the record of one edition of its asset. Pure.
//
// It proves the purchase, and the edition's number, date and fingerprint. It does not prove that the licence includes the edition.
#pragma once

#include "ledger/codec/edition.pb.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::trade {

struct VerifiedEdition {
    VerifiedTrade trade;
    wire::EditionRecord edition;
    VerifiedFact basis;  // the part that was certified later, whose assumptions cover both
};

// The format of a voucher that a later release made; otherwise 0.
unsigned newer_voucher_format(ByteView file);

bool is_edition_voucher(ByteView file);
Bytes make_edition_voucher(ByteView trade_voucher, ByteView record_voucher);

// The errors of verify_trade_voucher. kProofInvalid also when the parts do not belong together.
Result<VerifiedEdition> verify_edition_voucher(ByteView file, const VoucherCheck& check);

}  // namespace sanquan::trade
