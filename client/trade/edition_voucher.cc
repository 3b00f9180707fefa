#include "client/trade/edition_voucher.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/codec/canonical.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::trade {
namespace {

constexpr std::uint32_t kEditionVoucherFormat = 3;
constexpr std::string_view kEditionVoucherStart = "\x08\x03";

}  // namespace

// Every voucher begins with its format, as field 1.
unsigned newer_voucher_format(ByteView file) {
    const unsigned format = file.size() > 2 && file[0] == kEditionVoucherStart[0]
                                ? static_cast<unsigned char>(file[1])
                                : 0U;
    return format > kEditionVoucherFormat && format < 0x80U ? format : 0;
}

bool is_edition_voucher(ByteView file) { return file.starts_with(kEditionVoucherStart); }

Bytes make_edition_voucher(ByteView trade_voucher, ByteView record_voucher) {
    wire::TradeVoucher voucher;
    voucher.set_format(kEditionVoucherFormat);
    voucher.add_records(std::string(trade_voucher));
    voucher.add_records(std::string(record_voucher));
    return encode(voucher);
}

Result<VerifiedEdition> verify_edition_voucher(ByteView file, const VoucherCheck& check) {
    SANQUAN_TRY_ASSIGN(const auto voucher, decode<wire::TradeVoucher>(file, kVoucherBytesMax));
    if (voucher.format() != kEditionVoucherFormat || voucher.records_size() != 2 ||
        !voucher.claims().empty()) {
        return fail(Code::kProofInvalid, "the voucher shows no edition");
    }
    VerifiedEdition verified;
    SANQUAN_TRY_ASSIGN(verified.trade, verify_trade_voucher(voucher.records(0), check));
    if (verified.trade.type == TradeType::kPaidUse || !verified.trade.terms) {
        return fail(Code::kProofInvalid, "the voucher shows no purchase");
    }
    SANQUAN_TRY_ASSIGN(verified.basis, check(voucher.records(1)));
    const VerifiedFact& record = verified.basis;
    if (record.kind != FactKind::kHeld || !verified.edition.ParseFromString(record.value) ||
        record.key != keys::edition(verified.trade.asset, verified.edition.number()) ||
        verified.edition.published_ms() == 0) {
        return fail(Code::kProofInvalid,
                    "the voucher shows no published edition of the asset that was bought");
    }
    if (verified.trade.basis.certified_height > record.certified_height) {
        verified.basis = verified.trade.basis;
    }
    return verified;
}

}  // namespace sanquan::trade
