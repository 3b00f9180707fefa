#include "node/reports/bank/accounts.h"

#include <iterator>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/bank_keys.h"
#include "node/reports/journal/bank_rows.h"

namespace sanquan::reports {

Result<CustodyAccounts> load_custody_accounts(const Source& source, const std::string& currency) {
    CustodyAccounts accounts;
    SANQUAN_TRY(source.each<wire::CustodyRecord>(
        currency.empty() ? "custody/" : keys::custody(currency, ""),
        [&](const std::string&, const auto& account) { accounts.push_back(account); }));
    return accounts;
}

Status each_payout(
    const Source& source, const std::string& member,
    const std::function<void(const std::string&, const wire::PayoutRecord&)>& visit) {
    const Reader& reader = source.reader;
    const auto offer = [&](const std::string& id, const wire::PayoutRecord& payout) {
        if (reader.sees_everything || reader.organisation == payout.bank() ||
            reader.organisation == payout.member()) {
            visit(id, payout);
        }
    };
    if (member.empty()) {
        return source.each<wire::PayoutRecord>("payout/", offer);
    }
    return source.each<wire::ReferenceRecord>(
        keys::join({"payout-of", member, ""}), [&](const std::string&, const auto& entry) {
            if (const auto payout = contracts::load<wire::PayoutRecord>(
                    source.state, keys::payout(entry.subject()))) {
                offer(entry.subject(), *payout);
            }
        });
}

Cell payout_status_cell(wire::PayoutStatus status) {
    static constexpr std::pair<const char*, const char*> kWords[] = {{"", ""},
                                                                     {"requested", "已申请"},
                                                                     {"filed", "银行处理中"},
                                                                     {"confirmed", "已付出"},
                                                                     {"cancelled", "已撤销"},
                                                                     {"failed", "付款失败"},
                                                                     {"returned", "已退汇"}};
    static_assert(std::ssize(kWords) == wire::PayoutStatus_ARRAYSIZE);
    return {kWords[status].first, kWords[status].second};
}

Cell bank_day_cell(std::uint64_t day) { return day == 0 ? Cell() : Cell(journal::bank_date(day)); }

Total owed_by(const wire::Cover& cover) {
    Total owed;
    owed.add(contracts::amount_of(cover.supply()));
    owed.add(Amount(static_cast<std::uint64_t>(cover.held() + cover.waiting_in())));
    return owed;
}

}  // namespace sanquan::reports
