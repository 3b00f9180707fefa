#include "contracts/bank/debts.h"

#include <algorithm>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: one SettleDebt rewrites them all.
constexpr int kOwedCorrectionsMax = 32;

}  // namespace

Amount untaken(const wire::CorrectionRecord& correction) {
    return *amount_of(correction.terms().money()).minus(amount_of(correction.taken()));
}

Verdict require_room_for_debt(const ReadView& view, const std::string& member,
                              const std::string& currency) {
    const auto debt = or_blank(peek<tables::BankDebt>(view, member, currency));
    return debt->corrections_size() < kOwedCorrectionsMax
               ? kPass
               : refuse(Code::kDebtToBank, {fact("member", member)},
                        {fact("first", "settle_debt")});
}

void note_debt(Overlay& overlay, const std::string& id, const wire::CorrectionRecord& correction) {
    const std::string& currency = correction.terms().money().currency();
    const Bytes key = keys::bank_debt(correction.member(), currency);
    const auto former = or_blank(peek<wire::DebtRecord>(overlay, key));
    std::vector<std::string> ids(former->corrections().begin(), former->corrections().end());
    if (std::ranges::count(ids, id) == 0) {
        ids.push_back(id);
    }
    wire::DebtRecord debt;
    Amount owed;
    for (const std::string& one : ids) {
        const auto made = peek_existing<tables::Correction>(overlay, one);
        if (made->overruled_ms() == 0 && !untaken(*made).is_zero()) {
            debt.add_corrections(one);
            owed = *owed.plus(untaken(*made));  // no more than was ever issued
        }
    }
    if (!owed.is_zero()) {
        debt.set_member(correction.member());
        *debt.mutable_owed() = make_money(currency, owed);
        store(overlay, key, debt);
    } else if (exists(overlay, key)) {
        overlay.erase(key);
    }
}

}  // namespace sanquan::contracts
