#include "node/reports/books/payment.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/money/vat.h"
#include "contracts/rights/revenue/shares.h"
#include "ledger/base/assert.h"
#include "ledger/base/number.h"
#include "ledger/codec/bank.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/split_keys.h"
#include "node/reports/journal/bank_rows.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::accounting {
namespace {

using contracts::or_blank;
using contracts::peek;
using journal::Kind;

// The row of a counter-entry names only the agreement. It concerns a licence of the party that gets the money.
std::string agreed_order(const ReadView& state, const journal::Row& row) {
    const auto agreement = contracts::find_agreement(state, row.subject).record;
    if (row.kind != Kind::kCounterEntry) {
        return contracts::cooperation_of(agreement)->order();
    }
    std::string found;
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        const journal::Movement* moved = row.movement_of(licence.holder());
        const auto order = or_blank(peek<wire::OrderRecord>(state, keys::order(licence.order())));
        if (moved != nullptr && !moved->is_debit &&
            (found.empty() || order->price().currency() == row.currency)) {
            found = licence.order();
        }
    }
    return found;
}

Entry entry_of_paid_use(const ReadView& state, const journal::Row& row, const Payment& payment) {
    if (!payment.order || row.subject != payment.order->id()) {
        return row.operation == "share_revenue" ? Entry::kRevenueShare : Entry::kUse;
    }
    return contracts::plan_of(state, payment.order->listing())->plan().subscription()
               ? Entry::kSubscription
               : Entry::kPackageRest;
}

Entry entry_of_bank(const journal::Row& row) {
    if (row.detail.starts_with("CORRECTION")) {
        return Entry::kCorrection;
    }
    if (row.kind == Kind::kRedemption) {
        return Entry::kPayout;
    }
    return row.detail.starts_with("PAYOUT") ? Entry::kPayoutReturned : Entry::kDeposit;
}

void read_transfer(const ReadView& state, const journal::Row& row, Payment& payment) {
    if (payment.entry == Entry::kCorrection) {
        // An office that overrules a correction sends the row, but the money is the bank's.
        payment.seller =
            or_blank(peek<wire::CorrectionRecord>(state, keys::correction(row.subject)))->bank();
    }
    if (row.subject.starts_with("bank-line/")) {
        payment.bank_reference = journal::bank_date(
            or_blank(peek<wire::BankLineRecord>(state, row.subject))->entry().day());
    } else {
        payment.bank_reference = row.detail.empty() ? row.reference : row.subject;
    }
}

Entry entry_of(const ReadView& state, const journal::Row& row, const Payment& payment) {
    if (is_claim(row)) {
        return Entry::kCalls;
    }
    if (is_sellers_refund(row)) {
        return Entry::kRefund;
    }
    if (row.kind == Kind::kSettlement && row.amount) {
        return Entry::kLicence;
    }
    if (row.kind == Kind::kSale || row.kind == Kind::kShares) {
        return row.kind == Kind::kSale ? Entry::kOwnership : Entry::kShares;
    }
    if (row.kind == Kind::kCounterEntry) {
        return Entry::kCounterEntry;
    }
    if (row.kind == Kind::kPaidUse) {
        return entry_of_paid_use(state, row, payment);
    }
    if (row.kind == Kind::kIssue || row.kind == Kind::kRedemption) {
        return entry_of_bank(row);
    }
    const journal::Movement* moved = row.movement_of(row.buyer);
    if (!payment.order || moved == nullptr) {
        return Entry::kOther;
    }
    return moved->is_debit ? Entry::kPrepayment : Entry::kPrepaymentReturned;
}

// The split that names the payment's tax and fee. Other shares follow the owners of the day.
contracts::Shares written_split(const ReadView& state, const Payment& payment) {
    if (!payment.order) {
        return {};
    }
    const wire::OrderRecord& order = *payment.order;
    if (const auto sale = peek<wire::OwnershipOrderRecord>(state, keys::order_sale(order.id()))) {
        return sale->split().shares();
    }
    // The split of a listing from before rules version 4 covers only its price.
    const bool is_price = payment.entry == Entry::kCalls
                              ? contracts::exists(state, keys::deposit(order.id()))
                              : payment.entry != Entry::kUse;
    if (!is_price && !contracts::exists(state, keys::listing_split(order.listing()))) {
        return {};
    }
    return or_blank(peek<wire::ListingRecord>(state, keys::listing(order.listing())))
        ->terms()
        .split();
}

// A movement is one sum, so that of a payee with several roles is divided as the split weighs them.
void add_parts(const contracts::Shares& split, const std::string& payee, Sum amount,
               Payment& payment) {
    std::map<Entry, std::uint32_t> roles;
    std::uint32_t whole = 0;
    for (const wire::SplitShare& share : split) {
        if (share.organisation() == payee && share.basis_points() != 0) {
            roles[entry_of_part(share.part())] += share.basis_points();
            whole += share.basis_points();
        }
    }
    if (roles.empty()) {
        payment.parts.push_back({payee, Entry::kShare, amount});
    }
    for (const auto& [entry, weight] : roles) {
        SANQUAN_ASSERT(whole != 0);  // every role has a weight
        const Sum part = weight == whole ? amount : amount * weight / whole;
        payment.parts.push_back({payee, entry, part});
        amount -= part;
        whole -= weight;
    }
}

void divide_movements(const ReadView& state, const journal::Row& row, Payment& payment) {
    const contracts::Shares split = written_split(state, payment);
    for (const journal::Movement& moved : row.movements) {
        if (moved.party != payment.buyer) {
            const Sum amount = moved.is_debit ? -sum_of(moved.amount) : sum_of(moved.amount);
            add_parts(split, moved.party, amount, payment);
            payment.gross += amount;
        }
    }
    // What a refund takes from a deposit was never earned. What a price lacks went to the buyer, as one of the payees.
    const Sum price = sum_of(row.amount.value_or(Amount()));
    if (payment.entry != Entry::kRefund && payment.entry != Entry::kCounterEntry &&
        payment.entry < Entry::kOther && price > payment.gross) {
        add_parts(split, payment.buyer, price - payment.gross, payment);
        payment.gross = price;
    }
}

// A grantor that has sold the asset earns nothing from its licences. The owner with the largest share takes its place.
void replace_former_seller(Payment& payment) {
    if (std::ranges::count(payment.parts, payment.seller, &Part::payee) > 0) {
        return;
    }
    Sum largest = 0;
    for (const Part& part : payment.parts) {
        if (part.entry == Entry::kShare && part.amount > largest) {
            largest = part.amount;
            payment.seller = part.payee;
        }
    }
}

void find_parts(const ReadView& state, const journal::Row& row, Payment& payment) {
    if (row.settles_order() && payment.order) {
        for (const wire::SettlementPart& paid : payment.order->paid()) {
            payment.parts.push_back({paid.organisation(), entry_of_part(paid.part()),
                                     sum_of(*Amount::decode(paid.amount()))});
            payment.gross += payment.parts.back().amount;
        }
    } else {
        divide_movements(state, row, payment);
    }
    if (payment.entry == Entry::kUse || payment.entry == Entry::kRevenueShare) {
        replace_former_seller(payment);
    }
    std::erase_if(payment.parts, [&](const Part& part) {
        return part.payee == payment.seller || part.amount == 0;
    });
}

void follow_price(const ReadView& state, const journal::Row& row, Payment& payment) {
    const auto& order = payment.order;
    payment.moves_price =
        order && order->has_price() &&
        contracts::is_bookable(contracts::amount_of(order->price())) &&
        (row.subject == order->id() ||
         (payment.entry == Entry::kCalls && contracts::exists(state, keys::deposit(order->id()))));
    const journal::Movement* moved = row.movement_of(payment.buyer);
    if (payment.moves_price && row.kind == Kind::kOrder) {
        payment.from_buyer = sum_of(contracts::amount_of(order->price()));
    } else if (payment.moves_price && moved != nullptr && !moved->is_debit) {
        payment.from_buyer = -sum_of(moved->amount);
        // What the buyer earns as one of the payees is not given back.
        for (const Part& part : payment.parts) {
            payment.from_buyer += part.payee == payment.buyer ? part.amount : 0;
        }
    }
}

}  // namespace

std::string order_behind(const ReadView& state, const journal::Row& row) {
    if (row.kind == Kind::kCounterEntry || row.operation == "share_revenue") {
        return agreed_order(state, row);
    }
    if (row.kind == Kind::kMeter) {
        return or_blank(peek<wire::MeterRecord>(state, keys::meter(row.subject)))->order();
    }
    if (row.subject.starts_with("G-")) {
        return or_blank(peek<wire::GrantRecord>(state, keys::grant(row.subject)))->order();
    }
    return row.subject.starts_with("O-") ? row.subject : "";
}

Entry entry_of_part(wire::SplitPart part) {
    if (part == wire::TAX) {
        return Entry::kTax;
    }
    return part == wire::EXCHANGE_FEE ? Entry::kFee : Entry::kShare;
}

journal::Cell entry_cell(Entry entry) {
    static constexpr auto kWords = std::to_array<std::pair<const char*, const char*>>({
#define SANQUAN_ENTRY(Name, word, zh) {word, zh},
#include "node/reports/books/entries.def"
#undef SANQUAN_ENTRY
    });
    const auto& [word, zh] = kWords[static_cast<std::size_t>(entry)];
    return {word, zh};
}

Result<Payment> payment_of(const ReadView& state, const journal::Row& row) {
    Payment payment;
    if (row.kind == Kind::kRefusal) {
        return payment;
    }
    const std::string order = order_behind(state, row);
    payment.order = order.empty() ? nullptr : peek<wire::OrderRecord>(state, keys::order(order));
    payment.entry = entry_of(state, row, payment);
    payment.seller = payment.order ? payment.order->seller() : row.seller;
    payment.buyer = payment.order ? payment.order->buyer() : row.buyer;
    payment.asset = payment.order ? payment.order->asset() : row.asset;
    if (payment.order) {
        payment.licence = payment.order->usage_grant();
    } else if (payment.entry == Entry::kUse) {
        payment.licence = row.subject;
    }
    if (payment.entry == Entry::kCalls) {
        payment.calls =
            parse_whole<std::uint64_t>(row.detail.substr(0, row.detail.find(' '))).value_or(0);
    }
    if (row.kind == Kind::kIssue || row.kind == Kind::kRedemption) {
        read_transfer(state, row, payment);
    }
    // A seller that agrees with a complaint earns nothing, but may pay the owners their parts.
    const bool pays_owners = row.operation == "resolve_complaint" &&
                             std::ranges::any_of(row.movements, &journal::Movement::is_debit);
    if (payment.entry >= Entry::kOther && !pays_owners) {
        follow_price(state, row, payment);
        return payment;
    }
    if (!contracts::is_bookable(row.amount.value_or(Amount()))) {
        return fail(Code::kAmountOverflow,
                    "the price in row " + id_of(row.place) +
                        " has more than 30 digits; `sanquan journal` shows it");
    }
    find_parts(state, row, payment);
    follow_price(state, row, payment);
    return payment;
}

}  // namespace sanquan::accounting
