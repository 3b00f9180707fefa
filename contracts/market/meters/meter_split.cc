#include "contracts/market/meters/meter_split.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/market/meters/meters.h"
#include "contracts/parties/commitments.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/revenue/use_payment.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

// At most one of the two is above zero.
struct PayeeAccount {
    Amount behind;
    Amount ahead;

    void owe(Amount more) { move(more, ahead, behind); }
    void pay(Amount more) { move(more, behind, ahead); }

  private:
    static void move(Amount amount, Amount& from, Amount& to) {
        const Amount offset = std::min(amount, from);
        from = *from.minus(offset);
        to = *to.plus(*amount.minus(offset));  // no more than the deposit
    }
};

Amount sum_of_parts(const PayoutParts& parts) {
    Amount sum;
    for (const auto& [payee, part] : parts) {
        sum = *sum.plus(part);
    }
    return sum;
}

// The changes of owners of an asset and of its sources.
struct OwnerChanges {
    std::map<std::string, Shared<wire::OwnerChangesRecord>> by_asset;
    std::uint64_t count = 0;
    std::uint64_t last_ms = 0;
};

OwnerChanges owner_changes_of(const ReadView& view, const std::string& code) {
    OwnerChanges changes;
    const auto look_at = [&](const std::string& asset) {
        const auto record = peek<tables::GrantOwners>(view, asset);
        if (record && changes.by_asset.emplace(asset, record).second) {
            changes.count += record->changes();
            changes.last_ms = std::max(changes.last_ms, record->changed_ms());
        }
    };
    look_at(code);
    if (const auto derivation = peek<tables::Derivation>(view, code)) {
        for (const wire::AggregationInput& source :
             sources_of(view, derivation->inputs())
                 .value_or(std::vector<wire::AggregationInput>())) {
            look_at(source.asset());
        }
    }
    return changes;
}

wire::Split present_split(const ReadView& view, const Context& context,
                          const wire::MeterRecord& meter) {
    const Payout payout = payout_of(meter.deposit(), grant_chain(view, meter.grant()), view);
    return split_of(view, context, earning_of(view, payout, meter.seller()));
}

// A meter from before rules version 4 has no split on record. It pays those who were the owners at the upgrade.
wire::Split split_at_upgrade(const ReadView& view, const Context& context,
                             const wire::MeterRecord& meter) {
    Overlay then(view);
    const OwnerChanges changes = owner_changes_of(view, meter.asset());
    for (const auto& [code, record] : changes.by_asset) {
        wire::AssetRecord asset = load_asset(view, code);
        *asset.mutable_owners() = record->first_owners();
        store(then, keys::asset(code), asset);
        for (const wire::OwnershipShare& owner : asset.owners()) {
            const Bytes key = keys::seller(code, owner.organisation());
            if (const auto sale = peek<wire::SellerRecord>(view, key);
                sale && sale->sold_ms() >= record->first_changed_ms()) {
                then.erase(key);
            }
        }
    }
    return present_split(then, context, meter);
}

}  // namespace

void fix_meter_split(Overlay& overlay, const Context& context, const wire::MeterRecord& meter) {
    wire::MeterSplitRecord record;
    *record.mutable_split() = present_split(overlay, context, meter);
    record.set_changes(owner_changes_of(overlay, meter.asset()).count);
    store(overlay, keys::meter_split(meter.id()), record);
}

void note_owners_change(Overlay& overlay, const Context& context, const std::string& code,
                        const wire::AssetRecord& before) {
    const Bytes key = keys::owner_changes(code);
    auto record = load<wire::OwnerChangesRecord>(overlay, key).value_or(wire::OwnerChangesRecord());
    if (record.changes() == 0) {
        *record.mutable_first_owners() = before.owners();
        record.set_first_changed_ms(context.time.value);
    }
    record.set_changes(record.changes() + 1);
    record.set_changed_ms(context.time.value);
    store(overlay, key, record);
}

wire::MeterRecord with_openers_end(const ReadView& view, wire::MeterRecord meter) {
    if (const auto end = commitment_end(view, meter.buyer(), keys::meter(meter.id()));
        end && meter.status() == wire::METER_OPEN) {
        end_meter_by(meter, *end);
    }
    return meter;
}

wire::MeterRecord with_owners_change(const ReadView& view, wire::MeterRecord meter) {
    meter = with_openers_end(view, std::move(meter));
    // The calls of a package were paid for, and its settlement has fixed the payees.
    if (!meter.has_deposit() || meter.status() != wire::METER_OPEN) {
        return meter;
    }
    const OwnerChanges changes = owner_changes_of(view, meter.asset());
    const auto fixed = or_blank(peek<tables::MeterSplit>(view, meter.id()));
    if (changes.count != fixed->changes()) {
        end_meter_by(meter, TimeMs{changes.last_ms});
    }
    return meter;
}

wire::Split split_of_meter(const ReadView& view, const Context& context,
                           const wire::MeterRecord& meter) {
    const auto fixed = peek<tables::MeterSplit>(view, meter.id());
    return fixed ? fixed->split() : split_at_upgrade(view, context, meter);
}

PayoutParts split_growth(Roundings& roundings, const std::string& seller,
                         const std::string& currency, const PayoutParts& before,
                         const PayoutParts& after) {
    std::map<std::string, PayeeAccount> accounts;
    for (const wire::MeterRounding& rounding : roundings) {
        // BOUND: the list holds the payees of today. Whoever has left keeps or loses its few minor units.
        if (after.contains(rounding.payee())) {
            accounts[rounding.payee()] = {amount_of(rounding.behind()),
                                          amount_of(rounding.ahead())};
        }
    }
    for (const auto& [payee, part] : before) {
        accounts[payee].pay(part);
    }
    for (const auto& [payee, part] : after) {
        accounts[payee].owe(part);
    }
    PayoutParts paid;
    Amount left = *sum_of_parts(after).minus(sum_of_parts(before));
    // The seller chose the size of the claim, so it waits when there is not enough for all.
    for (const bool is_seller : {false, true}) {
        for (auto& [payee, account] : accounts) {
            const Amount part = std::min(left, account.behind);
            if ((payee == seller) == is_seller && !part.is_zero()) {
                account.pay(part);
                paid[payee] = part;
                left = *left.minus(part);
            }
        }
    }
    if (!left.is_zero()) {  // it was owed to a payee who has left
        Amount& part = paid[seller];
        part = *part.plus(left);
    }
    roundings.Clear();
    for (const auto& [payee, account] : accounts) {
        if (account.behind != account.ahead) {
            wire::MeterRounding& rounding = *roundings.Add();
            rounding.set_payee(payee);
            const bool is_behind = account.ahead.is_zero();
            *(is_behind ? rounding.mutable_behind() : rounding.mutable_ahead()) =
                make_money(currency, is_behind ? account.behind : account.ahead);
        }
    }
    return paid;
}

}  // namespace sanquan::contracts
