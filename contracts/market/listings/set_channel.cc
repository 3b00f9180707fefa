// SetChannel: the owners and an authority decide together whether an asset is traded, exchanged, shared or open.
// rights/channels.h enforces the decision.
#include <algorithm>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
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
    SANQUAN_TRY_PASS(require_owner_signatures(view, context, asset));
    SANQUAN_TRY_PASS(require_channel_authority(view, context, operation.asset()));
    if (operation.channel() == wire::CHANNEL_OPEN && asset.access() != wire::PUBLIC) {
        return refuse(Code::kRestrictedPublication,
                      {fact("asset.access", wire::AccessLevel_Name(asset.access()))},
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
    return {operation.asset(), {fact("channel", wire::Channel_Name(operation.channel()))}};
}

}  // namespace sanquan::contracts
