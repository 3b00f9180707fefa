// What was paid for is not narrowed afterwards.
#include <algorithm>
#include <array>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/market/orders/holding.h"
#include "contracts/money/deposit_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/postconditions/right/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/state_right.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/right_keys.h"

namespace sanquan::contracts::right_postcondition {
namespace {

// Whether the grant has lost anything but time at its end.
bool loses_scope(const wire::GrantRecord& before, const wire::GrantRecord& after) {
    return (before.revoked_ms() == 0 && after.revoked_ms() != 0) ||
           after.holder() != before.holder() || after.valid_from_ms() > before.valid_from_ms() ||
           (before.exclusive() && !after.exclusive()) ||
           !std::ranges::includes(after.actions(), before.actions()) ||
           !std::ranges::equal(before.constraints(), after.constraints(), {}, to_text, to_text);
}

// Both parties signed the period of notice, and it ends only a licence that cost no money.
bool may_end_by_notice(const ReadView& view, const wire::GrantRecord& licence) {
    return !licence.order().empty() && exists<tables::OrderAgreement>(view, licence.order()) &&
           !peek_existing<tables::Order>(view, licence.order())->has_price();
}

// A renewal that moves forward keeps the length of its paid term.
bool moves_with_its_term(const WriteSet& writes, const wire::GrantRecord& before,
                         const wire::GrantRecord& after) {
    return writes.context.has(Change::kOrdersHaveAccounts) && !before.order().empty() &&
           before.valid_until_ms() - holding_record(writes.before(), before.order())->begins_ms() ==
               after.valid_until_ms() - holding_record(writes.overlay, before.order())->begins_ms();
}

// An office that sold the licence, or earned from it, is a party like any other.
bool is_disinterested_office(const ReadView& view, const Context& context,
                             const wire::GrantRecord& licence) {
    const std::string& sender = context.sender;
    constexpr std::array kOffices = {wire::INFORMATISATION_AUTHORITY, wire::SECRECY_AUTHORITY,
                                     wire::CYBER_SECURITY_AUTHORITY, wire::LEADING_GROUP};
    const bool is_office =
        std::ranges::any_of(
            kOffices, [&](wire::Role role) { return holds_role(view, context, sender, role); }) ||
        holds_role(view, context, sender, wire::SECTOR_AUTHORITY, sector_of(licence.asset()));
    return is_office && sender != licence.grantor() &&
           !owners_with_sources(view, licence.asset()).contains(sender);
}

// A sale ends the rights of those who leave the owners, and a majority or a broker may sign it for them.
bool holder_sold_out(const WriteSet& writes, const wire::GrantRecord& licence) {
    return share_of(*peek_asset(writes.before(), licence.asset()), licence.holder()) >
           share_of(*peek_asset(writes.overlay, licence.asset()), licence.holder());
}

}  // namespace

Verdict guard_changed_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    const wire::GrantRecord& before = *written.before;
    const Context& context = writes.context;
    const ReadView& view = writes.overlay;
    if (context.signers.contains(before.holder()) || !is_paid(view, context, written.id, before) ||
        deposit_status(view, before.order()) == wire::DEPOSIT_RETURNED) {
        return kPass;
    }
    const bool is_narrowed =
        !written.after || loses_scope(before, *written.after) ||
        (written.after->valid_until_ms() < before.valid_until_ms() &&
         !may_end_by_notice(view, before) && !moves_with_its_term(writes, before, *written.after));
    if (!is_narrowed || is_disinterested_office(view, context, before) ||
        holder_sold_out(writes, before)) {
        return kPass;
    }
    return refuse(Code::kNotRevoker, {fact("sender", context.sender)},
                  {fact("signature_of", "the grant's holder")});
}

// Open data is everybody's, which would leave nothing of an exclusive licence.
Verdict guard_channel(WriteSet& writes, const Written<wire::ChannelRecord>& channel) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    const auto index = peek<tables::Grants>(view, channel.id);
    if (!channel.after || channel.after->channel() != wire::CHANNEL_OPEN || !index) {
        return kPass;
    }
    if (index->open_exclusive_deliveries() > 0) {
        return refuse(Code::kExclusiveSold, {fact("asset", channel.id)},
                      {fact("open_deliveries", std::uint64_t{0})});
    }
    // BOUND: an asset has at most limits::kHolderGrantsMax running exclusive grants.
    for (const std::string& id : index->exclusive()) {
        const wire::GrantRecord licence = *peek_term(view, id);
        const TimeMs ends{running_term(view, context, id).until};
        if (ends > context.time && !context.signers.contains(licence.holder()) &&
            is_paid(view, context, id, licence)) {
            return refuse(Code::kExclusiveSold, {fact("asset", channel.id), fact("grant", id)},
                          {fact("not_before", ends), fact("signature_of", "the grant's holder")});
        }
    }
    return kPass;
}

// Narrowing access protects data, so it is never refused. The record keeps it from reaching those who have paid.
Verdict note_narrowed_access(WriteSet& writes, const Written<wire::DatasetRecord>& dataset) {
    if (dataset.before && dataset.after && dataset.before->dataset().access() == wire::PUBLIC &&
        dataset.after->dataset().access() != wire::PUBLIC) {
        wire::WasPublicRecord record;
        record.set_until_ms(writes.context.time.value);
        store(writes.overlay, keys::was_public(dataset.id), record);
    }
    return kPass;
}

}  // namespace sanquan::contracts::right_postcondition
