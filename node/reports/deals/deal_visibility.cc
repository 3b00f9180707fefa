#include "node/reports/deals/deal_visibility.h"

#include <algorithm>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/money/deposit_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::deals {
namespace {

bool pays(const Step& step, const std::string& party) {
    return std::ranges::count(step.parts, party, &Part::payee) > 0;
}

// Such a payee can read the record, with its parties and price.
bool is_recorded_payee(const ReadView& state, const std::string& order, const std::string& party) {
    const auto names = [&](const auto& record) {
        return record &&
               std::ranges::count(record->paid(), party, &wire::SettlementPart::organisation) > 0;
    };
    return !order.empty() &&
           (names(contracts::peek<wire::OrderRecord>(state, keys::order(order))) ||
            names(contracts::find_deposit(state, order)));
}

}  // namespace

bool DealVisibility::oversees(const std::string& asset) {
    const auto [known, is_new] = assets_.try_emplace(asset);
    if (is_new) {
        known->second = source_.reader.sees_asset && source_.reader.sees_asset(asset);
    }
    return known->second;
}

DealVisibility::Level DealVisibility::level_of(const Deal& deal) {
    const std::string& reader = source_.reader.organisation;
    if (source_.reader.sees_everything || reader == deal.buyer || oversees(deal.asset)) {
        return Level::kWhole;
    }
    if (reader == deal.seller) {
        return Level::kSeller;
    }
    if (reader == deal.exchange || is_recorded_payee(source_.state, deal.order, reader)) {
        return Level::kOrder;
    }
    return std::ranges::any_of(deal.sources, [&](const std::string& one) { return oversees(one); })
               ? Level::kSource
               : Level::kPayee;
}

bool DealVisibility::admit(Deal& deal) {
    if (level_of(deal) != Level::kPayee) {
        return true;
    }
    Deal payment;
    payment.id = id_of(deal.steps.front().place);
    payment.time = deal.steps.front().time;
    payment.standing = Standing::kDone;
    payment.asset = deal.asset;
    payment.sector = deal.sector;
    payment.sources = deal.sources;
    payment.steps = std::move(deal.steps);
    payment.hides_parties = true;
    deal = std::move(payment);
    return pays(deal.steps.front(), source_.reader.organisation);
}

void DealVisibility::hide(Deal& deal) {
    if (source_.reader.sees_everything) {
        return;
    }
    const std::string& reader = source_.reader.organisation;
    const Level level = deal.hides_parties ? Level::kPayee : level_of(deal);
    // Only an order's split is on record. Any other follows from the terms of other parties' grants.
    const auto hide_parts = [&](std::vector<Part>& parts, bool is_of_order) {
        const auto is_hidden = [&](const Part& part) {
            return part.payee != reader &&
                   !(is_of_order && level >= Level::kOrder &&
                     (reader == deal.seller || oversees(deal.asset) || oversees(part.source)));
        };
        const bool is_sellers_alone =
            level == Level::kWhole && parts.size() == 1 && parts.front().payee == deal.seller;
        if (!is_sellers_alone && std::erase_if(parts, is_hidden) > 0) {
            deal.hides_parts = true;
        }
    };
    hide_parts(deal.parts, std::ranges::all_of(deal.steps, &Step::is_of_order));
    for (Step& step : deal.steps) {
        const bool is_shown = level == Level::kWhole ||
                              (level >= Level::kOrder && step.is_of_order) ||
                              (level == Level::kSeller &&
                               (step.kind != journal::Kind::kPaidUse || pays(step, reader)));
        if (!is_shown && step.moves_money()) {
            step.sums = deal.sums = {};
            step.hides_sums = deal.hides_sums = true;
        }
        hide_parts(step.parts, step.is_of_order);
    }
    std::erase_if(deal.steps, [](const Step& step) {
        return step.hides_sums && step.parts.empty() && !step.is_of_order;
    });
    // The owner of a source must learn that its data was given away.
    if (level == Level::kPayee || (level == Level::kSource && deal.agreed != 0)) {
        deal.hides_price = true;
        deal.agreed = 0;
        deal.listed.reset();
    }
}

}  // namespace sanquan::deals
