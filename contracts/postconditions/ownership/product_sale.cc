// Whoever sells a product, or signs its sale, pledges what it controls of the sources. Other owners of sources keep their
// right to revoke, because otherwise an operator could make any grant irrevocable by selling a product to a friend.
#include <algorithm>
#include <limits>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/pledges.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: sellers that one pledge remembers. The flags hold whatever becomes of this list.
constexpr int kPledgeSellersMax = 8;
// As many as the sources of a product may have together if it is to be sold whole.
constexpr int kOwnersOfSourcesMax = 32;

struct Pledgers {
    std::set<std::string> parties;
    bool owners = false;
    bool all_grantors = false;
};

void pledge_chain(Overlay& overlay, const std::vector<GrantLink>& chain, const Pledgers& pledgers) {
    for (const GrantLink& link : chain) {
        const Bytes key = keys::pledge(link.id);
        auto pledge = load<wire::PledgeRecord>(overlay, key).value_or(wire::PledgeRecord());
        pledge.set_asset(link.record->asset());
        pledge.set_owners_bound(pledge.owners_bound() || pledgers.owners);
        pledge.set_grantor_bound(
            pledge.grantor_bound() ||
            (!link.record->parent().empty() &&
             (pledgers.all_grantors || pledgers.parties.contains(link.record->grantor()))));
        auto& sellers = *pledge.mutable_sellers();
        for (const std::string& party : pledgers.parties) {
            if (std::ranges::count(sellers, party) == 0) {
                pledge.add_sellers(party);
            }
        }
        sellers.DeleteSubrange(0, std::max(sellers.size() - kPledgeSellersMax, 0));
        store(overlay, key, pledge);
    }
}

// What a sale asks of one source. `until_ms` is 0 if its owners are not bound by this sale.
struct SourcePledge {
    std::uint64_t until_ms = 0;
    std::uint32_t owners_max = 0;
};

void pledge_source(WriteSet& writes, const std::string& code, const SourcePledge& asked,
                   const std::string& buyer) {
    const Bytes key = keys::source(code);
    auto source = load<wire::SourceRecord>(writes.overlay, key).value_or(wire::SourceRecord());
    const std::uint64_t now = writes.context.time.value;
    const bool was_pledged = now < source.pledged_until_ms();
    if (!was_pledged && asked.until_ms == 0) {
        return;
    }
    source.set_buyer(!was_pledged || source.buyer() == buyer ? buyer : std::string());
    if (asked.until_ms > source.pledged_until_ms()) {
        source.set_pledged_until_ms(asked.until_ms);
        source.set_pledged_ms(now);
    }
    if (asked.until_ms != 0 && (!was_pledged || asked.owners_max < source.owners_max())) {
        source.set_owners_max(asked.owners_max);
        source.set_pledged_ms(now);
    }
    store(writes.overlay, key, source);
}

struct UsedSource {
    wire::AggregationInput input;
    Shared<wire::AssetRecord> record;
};

// BOUND: the inputs that sources_of() finds, each with one read.
std::vector<UsedSource> used_sources(const ReadView& view, const std::string& product) {
    std::vector<UsedSource> sources;
    std::vector<std::string> products{product};
    for (std::size_t next = 0; next < products.size(); ++next) {
        const auto derivation = peek_existing<tables::Derivation>(view, products[next]);
        for (const wire::AggregationInput& input : derivation->inputs()) {
            sources.push_back({input, peek_existing<tables::Asset>(view, input.asset())});
            if (sources.back().record->derived() &&
                std::ranges::count(products, input.asset()) == 0) {
                products.push_back(input.asset());
            }
        }
    }
    return sources;
}

// The further owners that each source may take on, so that all of them together stay within the limit.
int room_for_owners(const std::vector<UsedSource>& sources) {
    int room = kOwnersOfSourcesMax;
    for (const UsedSource& source : sources) {
        room -= source.record->owners_size();
    }
    return std::max(room, 0) / std::max(static_cast<int>(sources.size()), 1);
}

// A seller may have agreed through a mandate. The buyer pledges nothing to itself.
std::set<std::string> parties_to(const WriteSet& writes, const Handover& handover) {
    std::set<std::string> parties =
        willing_sellers(writes.overlay, writes.context, handover.before, handover.sellers);
    if (writes.operation
            .has_settle_order()) {  // those who signed the sale are bound, whoever settles it
        const auto sale = peek_existing<tables::OrderSale>(writes.overlay,
                                                           writes.operation.settle_order().order());
        parties.insert(sale->signers().begin(), sale->signers().end());
    } else {
        parties.insert(writes.context.signers.begin(), writes.context.signers.end());
    }
    parties.erase(handover.buyer);
    return parties;
}

bool is_bound(const WriteSet& writes, const wire::PledgeRecord& pledge,
              const wire::GrantRecord& revoked) {
    const std::string& revoker = revoked.revoked_by();
    const auto is_seller = [&](const std::string& party) {
        return std::ranges::count(pledge.sellers(), party) != 0;
    };
    // A sale of the source ends its sellers' grants in the names of their holders.
    if (is_seller(revoker) || (pledge.owners_bound() && revoker == revoked.holder()) ||
        (pledge.grantor_bound() && revoker == revoked.grantor())) {
        return true;
    }
    const wire::AssetRecord asset = load_asset(writes.overlay, revoked.asset());
    if (share_of(asset, revoker) == 0) {
        return false;
    }
    // Owners that pledged nothing end the product if they could revoke without the sellers.
    std::set<std::string> others;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        const std::string& party = owner.organisation();
        if (is_seller(party) || !writes.context.signers.contains(party)) {
            others.insert(party);
        }
    }
    return pledge.owners_bound() || can_pledge(writes.overlay, writes.context, asset, others);
}

}  // namespace

void pledge_sources(WriteSet& writes, const Handover& handover) {
    Overlay& overlay = writes.overlay;
    const std::vector<UsedSource> sources = used_sources(overlay, handover.code);
    const int room = room_for_owners(sources);
    Pledgers pledgers{parties_to(writes, handover)};
    std::uint64_t first_end = std::numeric_limits<std::uint64_t>::max();
    for (const UsedSource& source : sources) {
        const std::vector<GrantLink> chain = source_chain(overlay, source.input.grant());
        const std::uint64_t end = chain_end_ms(chain);
        first_end = std::min(first_end, end);
        pledgers.owners = can_pledge(overlay, writes.context, *source.record, pledgers.parties);
        pledge_chain(overlay, chain, pledgers);
        pledge_source(writes, source.input.asset(),
                      {pledgers.owners ? end : 0,
                       static_cast<std::uint32_t>(source.record->owners_size() + room)},
                      handover.buyer);
    }
    writes.outcome.facts.push_back(fact("sources_until", TimeMs{first_end}));
}

void spare_products(WriteSet& writes, const std::string& id, const wire::GrantRecord& revoked) {
    if (revoked.right() != wire::OPERATION_MANAGEMENT) {
        return;
    }
    auto pledge = load<wire::PledgeRecord>(writes.overlay, keys::pledge(id));
    if (!pledge || !is_bound(writes, *pledge, revoked)) {
        return;
    }
    pledge->set_spared(true);
    store(writes.overlay, keys::pledge(id), *pledge);
    if (writes.outcome.subject == id) {
        writes.outcome.facts.push_back(
            fact("products_go_on_until", TimeMs{revoked.valid_until_ms()}));
    }
}

Verdict end_sparing(WriteSet& writes, const std::string& id, const wire::GrantRecord& revoked) {
    auto pledge = load<wire::PledgeRecord>(writes.overlay, keys::pledge(id));
    if (!pledge || !pledge->spared()) {
        return kPass;
    }
    if (is_bound(writes, *pledge, revoked)) {
        return refuse(Code::kGrantRevoked,
                      {fact("grant", id), fact("revoked_at", TimeMs{revoked.revoked_ms()}),
                       fact("products_go_on_until", TimeMs{revoked.valid_until_ms()})});
    }
    pledge->set_spared(false);
    store(writes.overlay, keys::pledge(id), *pledge);
    return kPass;
}

void renew_pledge(WriteSet& writes, const std::string& old_grant, const std::string& new_grant) {
    const auto old = peek<tables::GrantPledge>(writes.overlay, old_grant);
    const bool owners = old && old->owners_bound();
    pledge_chain(writes.overlay, source_chain(writes.overlay, new_grant),
                 {writes.context.signers, owners, /*all_grantors=*/owners});
}

}  // namespace sanquan::contracts
