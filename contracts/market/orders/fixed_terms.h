// Records the terms that must not change once an order is placed. They are its "span" (the time for
// which a subscription brings editions), the series' calendar, and the moment whose VAT rate
// applies. deposits/account.h computes earnings from them. Pure.
//
// The rights and the price need no copy, because a listing's terms never change.
//
// Example: a 30-day subscription to a daily series is ordered at noon on 1 March, when that day's
// edition is the newest. Its span ends at noon on 31 March, and it is owed the periods from 1 to 30
// March. A renewal's span begins where this one ends.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Null for a plain licence at its listed price, and for every order from before rules version 5.
Shared<wire::OrderAccountRecord> find_account(const ReadView& view, std::string_view order);

// Whether the order is a subscription that has fixed its span.
bool has_span(const ReadView& view, std::string_view order);

// Whether the order has a span or a history, and was placed under the rules of delivery/dated_plan.h and deposits/weeks.h.
bool follows_dates(const ReadView& view, std::string_view order);

// Writes the record of an order that was just placed and has joined its holding, if it needs one.
void fix_terms(Overlay& overlay, const Context& context, const wire::OrderRecord& order,
               const wire::PlaceOrder& placed);

// The moment whose VAT holds for the order.
TimeMs priced_at(const ReadView& view, const wire::OrderRecord& order);

}  // namespace sanquan::contracts
