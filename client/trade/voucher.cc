#include "client/trade/voucher.h"

#include <chrono>
#include <utility>

#include "client/api/requests.h"
#include "client/support/patience.h"
#include "client/support/wait_notice.h"

namespace sanquan::trade {
namespace {

// The sealing block usually follows within milliseconds.
constexpr auto kFirstSealPause = std::chrono::milliseconds(10);
constexpr auto kLongestSealPause = std::chrono::milliseconds(500);
constexpr auto kSealPatience = std::chrono::seconds(30);

Result<ProvenTrade> fetch_sealed_trade(client::LedgerClient& ledger, const ChainId& chain,
                                       const api::ProveTrade& request) {
    const Wait wait("waiting for the next block, which seals the trade",
                    "正在等待下一区块最终确认该交易");
    for (const Poll poll(kSealPatience, kFirstSealPause, kLongestSealPause);;) {
        auto file = ledger.get_file(request.target());
        if (file) {
            SANQUAN_TRY_ASSIGN(VerifiedTrade trade, verify_trade_voucher(chain, *file));
            return ProvenTrade{*std::move(file), std::move(trade)};
        }
        if (file.error().code != Code::kNotSealed || !poll.again()) {
            return tl::unexpected(file.error());
        }
    }
}

}  // namespace

Result<ProvenTrade> fetch_trade_voucher(client::LedgerClient& ledger, const ChainId& chain,
                                        const std::string& id) {
    SANQUAN_TRY_ASSIGN(ProvenTrade proven,
                       fetch_sealed_trade(ledger, chain, api::ProveTrade().id(id)));
    // An order's record does not say which row or transaction settled it.
    const bool is_comparable =
        id.starts_with("O-") ||
        (id.find('.') != std::string::npos && !proven.trade.basis.key.starts_with("order/"));
    if (is_comparable && proven.trade.id != id) {
        return fail(Code::kProofInvalid,
                    "the node's voucher does not match the request: it shows " + proven.trade.id);
    }
    return proven;
}

Result<ProvenTrade> fetch_referenced_trade(client::LedgerClient& ledger, const ChainId& chain,
                                           const std::string& reference) {
    return fetch_sealed_trade(ledger, chain, api::ProveTrade().reference(reference));
}

}  // namespace sanquan::trade
