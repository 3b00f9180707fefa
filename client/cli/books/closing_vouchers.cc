#include "client/cli/books/closing_vouchers.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "client/api/requests.h"
#include "client/support/patience.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/base/amount.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::cli {
namespace {

constexpr auto kClosingSealPatience = std::chrono::seconds(30);

Result<Enclosure> load_enclosure(const Context& context, client::LedgerClient& ledger,
                                 const std::string& target) {
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(Bytes voucher, ask_patiently([&] { return ledger.get_file(target); }));
    SANQUAN_TRY_ASSIGN(VerifiedFact fact, verify_voucher(chain.id, voucher));
    return Enclosure{std::move(voucher), std::move(fact)};
}

bool proves_closing(const VerifiedFact& fact, const std::string& closing) {
    if (fact.kind != FactKind::kHeldAt) {
        return fact.kind == FactKind::kAbsentAt && closing == "0";
    }
    const auto record = decode<wire::BalanceRecord>(fact.value, kVoucherBytesMax);
    return record && Amount::decode(record->amount()).value_or(Amount()).to_string() == closing;
}

// Only a later block proves a block's state, and none follows an empty one. The block before then shows the same balance.
Result<Enclosure> load_closing_voucher(const Context& context, client::LedgerClient& ledger,
                                       const Bytes& key, const api::MonthBalanceRow& row) {
    const std::uint64_t last = row.closing_height();
    const std::string closing = row.closing();
    const auto load_at = [&](std::uint64_t at) -> Result<Enclosure> {
        SANQUAN_TRY_ASSIGN(Enclosure found,
                           load_enclosure(context, ledger, api::ProveState(key).at(at).target()));
        if (found.fact.key != key || found.fact.at.value != at ||
            !proves_closing(found.fact, closing)) {
            return fail(Code::kProofInvalid,
                        context.say("the voucher does not show the closing balance that the node "
                                    "reported; choose another with --node",
                                    "凭证与节点报告的期末余额不符；请用 --node 改问其他节点"));
        }
        return found;
    };
    const Wait wait("waiting for the voucher of the closing balance", "正在等待期末余额的凭证");
    for (const Poll poll(kClosingSealPatience);;) {
        SANQUAN_TRY_ASSIGN(const auto status,
                           ask_patiently([&] { return api::get_status(ledger); }));
        const bool is_sealed = status.height() > last;
        auto found = load_at(is_sealed ? last : last - 1);
        const Code code = found ? Code::kOk : found.error().code;
        const bool is_early = code == Code::kNotSealed ||
                              (!is_sealed && (code == Code::kProofInvalid ||
                                              (code == Code::kForbidden && closing != "0")));
        if (!is_early || !poll.again()) {
            return found;
        }
    }
}

}  // namespace

Result<ClosingVouchers> load_closing_vouchers(Context& context, client::LedgerClient& ledger,
                                              const std::string& party,
                                              const api::ListOfMonthBalanceRow& balances) {
    ClosingVouchers made;
    for (const auto& row : balances) {
        const Bytes key = keys::balance(party, row.currency());
        auto found = load_closing_voucher(context, ledger, key, row);
        if (found) {
            made.enclosures.push_back(*std::move(found));
        } else if (found.error().code == Code::kForbidden && row.closing() == "0") {
            made.gaps.push_back(context.say(
                "The {0} balance is zero, and its voucher would expose another member's account. "
                "An auditor can fetch it: sanquan month {1} --party {2} --as AUDITOR",
                "{0} 余额为零，其凭证会泄露其他成员的账户，故未附上。可请审计方获取：sanquan month "
                "{1} --party {2} --as 审计方",
                visible(row.currency()), visible(row.month()), party));
        } else {
            return tl::unexpected(found.error());
        }
    }
    if (!made.enclosures.empty()) {
        const Height at = made.enclosures.back().fact.at;
        SANQUAN_TRY_ASSIGN(
            Enclosure block,
            load_enclosure(context, ledger, api::ProveCheckpoint().at(at.value).target()));
        if (block.fact.kind != FactKind::kCheckpoint || block.fact.height != at) {
            return fail(Code::kProofInvalid, "the node's voucher is of another block");
        }
        made.enclosures.push_back(std::move(block));
    }
    return made;
}

}  // namespace sanquan::cli
