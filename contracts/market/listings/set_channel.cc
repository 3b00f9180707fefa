// SetChannel: the owners and an authority decide together whether an asset is traded, exchanged, shared or open.
// rights/channels.h enforces the decision. The owners' statement of a provision can stand for their signatures.
#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/market/market_rules.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {
namespace {

constexpr int kSharingBodiesMax = 128;

Verdict require_channel_authority(const ReadView& view, const Context& context,
                                  const std::string& code) {
    const bool is_signed = std::ranges::any_of(context.signers, [&](const std::string& signer) {
        return (holds_role(view, context, signer, wire::SECTOR_AUTHORITY, sector_of(code)) ||
                holds_role(view, context, signer, wire::INFORMATISATION_AUTHORITY)) &&
               require_active(view, context, signer).passed();
    });
    return is_signed ? kPass
                     : refuse(Code::kSignatureRequired, {fact("sector", sector_of(code))},
                              {fact("signature_of",
                                    "the sector's authority or the informatisation authority")});
}

// The provision that asks for exactly this channel.
std::optional<Provision> provision_behind(const wire::SetChannel& operation, const Context& context,
                                          const ReadView& view) {
    auto provision = find_provision(view, context, operation.asset());
    if (provision && (provision->way == ProvisionWay::kEntrusted ||
                      channel_for(operation.asset(), *provision).channel() != operation.channel() ||
                      !std::ranges::is_permutation(provision->offices, operation.bodies()))) {
        provision.reset();
    }
    return provision;
}

Verdict require_owners_agree(const wire::SetChannel& operation, const Context& context,
                             const ReadView& view, const wire::AssetRecord& asset) {
    Verdict cosigned = require_owner_signatures(view, context, asset);
    const auto provision = provision_behind(operation, context, view);
    if (cosigned.passed() || !provision) {
        return cosigned;
    }
    return provision->refusal.empty()
               ? tradable(view, context, operation.asset(), {})
               : refuse(Code::kProvisionRefused, {fact("statement", provision->statement)});
}

// Providing data is its exchange, and opening it is also its publication.
void record_provision(const wire::SetChannel& operation, const Context& context, Overlay& overlay) {
    const std::string& code = operation.asset();
    const auto provision = provision_behind(operation, context, overlay);
    if (operation.channel() == wire::CHANNEL_TRADE && is_entrusted(overlay, context, code)) {
        return;
    }
    // SECURITY: otherwise the authority alone could return to a channel that the owners have left.
    if (const auto stated = find_provision(overlay, context, code); stated && !provision) {
        end_statement(overlay, context, *find_statement(overlay, stated->statement), "set_channel");
    }
    note_channel_basis(overlay, code, provision ? std::optional(provision->way) : std::nullopt);
    if (provision && peek_asset(overlay, code)->stage() >= wire::PROCESSED) {
        reach_stage(overlay, code, wire::TRADED);
        if (provision->way == ProvisionWay::kOpen) {
            reach_stage(overlay, code, wire::APPLIED);
        }
    }
}

}  // namespace

Verdict SetChannelContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.channel() < wire::CHANNEL_TRADE || operation.channel() > wire::CHANNEL_OPEN) {
        return refuse(Code::kBadChoice, {fact("field", "channel")});
    }
    if (operation.channel() != wire::CHANNEL_SHARE && !operation.bodies().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "bodies")},
                      {fact("channel", "CHANNEL_SHARE")});
    }
    return operation.bodies_size() <= kSharingBodiesMax
               ? kPass
               : refuse(Code::kTooLong, {fact("field", "bodies")},
                        {fact("at_most", std::uint64_t{kSharingBodiesMax})});
}

Verdict SetChannelContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(certified(view, context, operation.asset()));
    const wire::AssetRecord asset = load_asset(view, operation.asset());
    SANQUAN_TRY_PASS(require_owners_agree(operation, context, view, asset));
    SANQUAN_TRY_PASS(require_channel_authority(view, context, operation.asset()));
    if (operation.channel() == wire::CHANNEL_OPEN && asset.access() != wire::PUBLIC) {
        const Fact access = fact("asset.access", wire::AccessLevel_Name(asset.access()));
        return context.has(Change::kProvision) ? refuse(Code::kRestrictedPublication, {access})
                                               : refuse(Code::kRestrictedPublication, {access},
                                                        {fact("asset.access", "PUBLIC")});
    }
    for (const std::string& body : operation.bodies()) {
        SANQUAN_TRY_PASS(require_registered(view, body));
    }
    return kPass;
}

Outcome SetChannelContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    const Bytes key = keys::channel(operation.asset());
    if (operation.channel() != wire::CHANNEL_TRADE) {
        const std::set<std::string> bodies(operation.bodies().begin(), operation.bodies().end());
        wire::ChannelRecord record;
        record.set_channel(operation.channel());
        record.mutable_bodies()->Assign(bodies.begin(), bodies.end());
        store(overlay, key, record);
    } else if (exists(overlay, key)) {
        overlay.erase(key);
    }
    if (stage.context.has(Change::kProvision)) {
        record_provision(operation, stage.context, overlay);
    }
    return {operation.asset(), {fact("channel", wire::Channel_Name(operation.channel()))}};
}

}  // namespace sanquan::contracts
