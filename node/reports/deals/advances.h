// Counts a refund against the money that its deal still holds (docs/reference/deals.md). Pure.
//
// A payee that refunds from its own balance has advanced that money, and escrow later pays it back. Neither payment is
// turnover. Both therefore move between the payee's `received` and `held`, and only they give a step's part a `held`.
//
// Example: a buyer pays 900 for three months. After the first, 300 are earned and 600 are in
// escrow. The seller now refunds 750 from its own balance. Of these, 600 are an advance and only
// 150 count as refunded, so the deal shows 0 held, 150 net and 750 returned. When escrow pays out
// the other two months, those sums do not change.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "node/reports/deals/deal.h"
#include "node/reports/source.h"

namespace sanquan::deals {

class Advances {
  public:
    // `rows` hides nothing.
    Advances(const reports::Source& source, const journal::Journal& rows)
        : source_(source), rows_(rows) {}

    // For the result of deal_of. It reads the deal's other rows once, and only if a deposit was refunded.
    void apply(Deal& deal);
    // The first error of those reads.
    [[nodiscard]] const Status& status() const { return status_; }

  private:
    [[nodiscard]] Result<std::vector<Step>> load_steps(const Deal& deal, Height from) const;

    const reports::Source& source_;
    const journal::Journal& rows_;
    std::map<std::string, std::vector<Step>> orders_;
    Status status_;
};

// Takes all the steps of one deal, in ledger order.
void count_against_held(std::vector<Step>& steps);
// The step's sums as balances and escrow saw them.
Sums in_cash(const Step& step);
// What the part's payee has advanced, and escrow has not yet paid back.
Sum advanced_by(const Deal& deal, const Part& part);

}  // namespace sanquan::deals
