// Trade vouchers: one file that shows one trade, with the names of its parties, its title and its price.
//
// It bundles ordinary vouchers and adds no word of its own. A licence or a sale with delivery is shown by its order's record.
// An immediate sale or a paid use is shown by leaves under trades/<height>, which tell nothing of the block's other trades. Pure.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/amount.h"
#include "ledger/codec/common.pb.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/proof/voucher.h"

namespace sanquan {

enum class TradeType : std::uint8_t { kLicence, kSale, kPaidUse };

// "licence", "sale", "paid-use"
std::string_view name(TradeType type);

struct NamedParty {
    std::string id;
    wire::Text name = {};
};

struct TradePayment {
    NamedParty payee;
    Amount amount;
};

struct TradeTerms {
    NamedParty seller;  // of a paid use: the grantor
    NamedParty buyer;
    Amount price;
    std::string grant;  // empty for a sale
};

// Names and title are those that the ledger held when the voucher was made.
struct VerifiedTrade {
    TradeType type = TradeType::kLicence;
    std::string id;  // of the order, or of the journal's row
    TimeMs time;
    std::string asset;
    wire::Text title;
    std::string currency;  // empty for a free licence
    std::uint32_t exponent = 0;
    std::optional<TradeTerms> terms;     // a mere payee is not shown them
    std::vector<TradePayment> payments;  // those that its holder may see, perhaps not all
    VerifiedFact basis;  // the trade's record; the others rest on the same assumptions
    // The price stayed in escrow, so the voucher does not show that the seller received it.
    bool is_deposit = false;
};

bool is_trade_voucher(ByteView file);

// Checks an ordinary voucher against what the reader trusts.
using VoucherCheck = std::function<Result<VerifiedFact>(ByteView voucher)>;

// The errors of verify_voucher. kProofInvalid also when a record is missing or does not belong to the trade.
Result<VerifiedTrade> verify_trade_voucher(ByteView file, const VoucherCheck& check);
Result<VerifiedTrade> verify_trade_voucher(const ChainId& genesis, ByteView file);

struct ProvenRecord {
    Bytes voucher;
    VerifiedFact fact;
};
using RecordProver = std::function<Result<ProvenRecord>(const Bytes& key)>;

// Completes `voucher`, which holds the claims, with the record at `key` and those that name it. It fails as
// verify_trade_voucher would.
Status complete_trade_voucher(const Bytes& key, const RecordProver& prove,
                              wire::TradeVoucher& voucher);

}  // namespace sanquan
