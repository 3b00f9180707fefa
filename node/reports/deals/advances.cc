#include "node/reports/deals/advances.h"

#include <algorithm>
#include <utility>

#include "contracts/market/orders/refunds.h"
#include "contracts/money/deposit_records.h"
#include "node/reports/deals/deals.h"
#include "node/reports/deals/parts.h"

namespace sanquan::deals {
namespace {

void move_held_to_net(Sums& step, Sum amount) {
    const Sum net = step.net() + amount;
    step.gross = std::max<Sum>(net, 0);
    step.refunded = std::max<Sum>(-net, 0);
    step.held -= amount;
}

Part part_like(const std::vector<Part>& parts, const Part& like) {
    const auto same =
        std::ranges::find_if(parts, [&](const Part& part) { return is_same_part(part, like); });
    return same == parts.end() ? Part() : *same;
}

class HeldMoney {
  public:
    void correct(Step& step) {
        held_ += step.sums.held;
        const bool draws = step.sums.held < 0;
        for (const Part& part : std::vector(step.parts)) {
            if (part.received < 0) {
                advance(step, part,
                        std::min({-part.received, step.sums.refunded, std::max<Sum>(held_, 0)}));
            } else if (draws) {
                advance(step, part, -std::min(part.received, part_like(advances_, part).received));
            }
        }
        // What escrow has paid to others can no longer cover an advance.
        for (const Part& open : std::vector(advances_)) {
            advance(step, open, -std::clamp<Sum>(-held_, 0, open.received));
        }
    }

  private:
    void advance(Step& step, const Part& of, Sum amount) {
        if (amount == 0) {
            return;
        }
        const Part moved{.payee = of.payee,
                         .role = of.role,
                         .source = of.source,
                         .received = amount,
                         .held = -amount};
        merge_part(step.parts, moved);
        merge_part(advances_, moved);
        move_held_to_net(step.sums, amount);
        held_ -= amount;
    }

    Sum held_ = 0;
    std::vector<Part> advances_;
};

}  // namespace

void count_against_held(std::vector<Step>& steps) {
    HeldMoney money;
    for (Step& step : steps) {
        money.correct(step);
    }
}

Result<std::vector<Step>> Advances::load_steps(const Deal& deal, Height from) const {
    std::vector<Step> steps;
    const journal::Filter filter{.from = from,
                                 .to = source_.context.height,
                                 .kinds = step_kinds(),
                                 .party = deal.buyer,
                                 .asset = deal.asset};
    SANQUAN_TRY(rows_.walk(filter, [&](const journal::Row& row) {
        if (row.currency != deal.currency ||
            accounting::order_behind(source_.state, row) != deal.order) {
            return true;
        }
        if (auto one = deal_of(source_.state, source_.context, row, Detail::kPayments);
            one && !one->steps.front().is_too_large) {
            steps.push_back(std::move(one->steps.front()));
        }
        return true;
    }));
    return steps;
}

void Advances::apply(Deal& deal) {
    Step& step = deal.steps.front();
    if (deal.order.empty() || (step.sums.held >= 0 && step.sums.refunded == 0) ||
        contracts::refunded_by_seller(source_.state, deal.order).is_zero() ||
        !contracts::find_deposit(source_.state, deal.order)) {
        return;
    }
    const auto [known, is_new] = orders_.try_emplace(deal.order);
    if (is_new && status_) {
        auto steps = load_steps(deal, Height{1});
        if (!steps && lacks_history(steps.error())) {
            steps = load_steps(deal, source_.from);
        }
        if (!steps) {
            status_ = tl::unexpected(steps.error());
            return;
        }
        known->second = *std::move(steps);
        count_against_held(known->second);
    }
    const auto corrected = std::ranges::lower_bound(known->second, step.place, {}, &Step::place);
    if (corrected != known->second.end() && corrected->place == step.place) {
        step = *corrected;
    }
}

Sums in_cash(const Step& step) {
    Sums sums = step.sums;
    for (const Part& part : step.parts) {
        if (part.held != 0) {
            move_held_to_net(sums, part.held);
        }
    }
    return sums;
}

Sum advanced_by(const Deal& deal, const Part& part) {
    Sum advanced = 0;
    for (const Step& step : deal.steps) {
        advanced -= part_like(step.parts, part).held;
    }
    return advanced;
}

}  // namespace sanquan::deals
