// Fee ceilings and consent depend on the source class, and prices on the channel. A copy takes both into its own
// records, so that every rule and view finds them there and an authority changes them in the usual way.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/provision.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_postcondition {
namespace {

// Data of unknown class has the duties of public data.
wire::SourceClass duties_class(const wire::AssetRecord& asset) {
    return std::max(asset.source_class(), wire::PUBLIC_DATA);
}

bool is_stricter(wire::SourceClass one, wire::SourceClass other) {
    return one != other && (one == wire::PERSONAL_DATA || other == wire::ENTERPRISE_DATA);
}

std::string or_first(const std::string& twin, const Twins& twins) {
    return twin.empty() ? twins.first : twin;
}

void inherit_class(WriteSet& writes, const std::string& code, const wire::ContentHolder& earlier,
                   ByteView digest) {
    Overlay& overlay = writes.overlay;
    const Twins theirs = twins_of(overlay, earlier.asset());
    const wire::SourceClass inherited =
        duties_class(load_asset(overlay, or_first(theirs.record.class_of(), theirs)));
    wire::AssetRecord asset = load_asset(overlay, code);
    const wire::SourceClass own = duties_class(asset);
    Twins twins = twins_of(overlay, code);
    if (is_stricter(inherited, own)) {
        asset.set_source_class(inherited);
        writes.outcome.facts.push_back(fact("source_class", wire::SourceClass_Name(inherited)));
    }
    if (inherited == wire::PERSONAL_DATA) {
        // A desensitised batch says nothing about the rest of a feed.
        asset.set_desensitised((asset.content() == digest || asset.desensitised()) &&
                               is_desensitised(writes.before(), earlier, digest));
    }
    store(overlay, keys::asset(code), asset);

    // Whoever registers a twin in the owners' name must not put duties on their other assets.
    const auto dataset = peek_existing<tables::Dataset>(overlay, code);
    const bool binds = twins.record.lead().empty() || share_of(asset, dataset->registered_by()) > 0;
    if (binds && !twins.record.lead().empty() && is_stricter(own, inherited)) {
        twins.record.set_class_of(code);
    }
    if (theirs.record.public_data() || inherited == wire::PUBLIC_DATA ||
        (binds && own == wire::PUBLIC_DATA)) {
        twins.record.set_public_data(true);
    }
    store_twins(overlay, twins);
}

}  // namespace

bool is_desensitised(const ReadView& view, const wire::ContentHolder& holder, ByteView digest) {
    const wire::AssetRecord asset = load_asset(view, holder.asset());
    return asset.content() == digest ? asset.desensitised() : holder.desensitised();
}

void inherit_duties(WriteSet& writes, const std::string& code, const wire::ContentHolder& earlier,
                    ByteView digest) {
    inherit_class(writes, code, earlier, digest);
    note_public_data(writes.before(), writes.overlay, writes.context, code);
    Overlay& overlay = writes.overlay;
    const Twins theirs = twins_of(overlay, earlier.asset());
    const auto channel =
        peek<tables::Channel>(overlay, or_first(theirs.record.channel_of(), theirs));
    if (exists<tables::Channel>(overlay, code)) {
        note_channel(writes, code);
    } else if (channel) {
        store(overlay, keys::channel(code), *channel);
        // Otherwise the twin would stay open after the owners had withdrawn the data.
        if (const auto way =
                writes.context.has(Change::kProvision)
                    ? approved_way(overlay, or_first(theirs.record.channel_of(), theirs))
                    : std::nullopt) {
            note_channel_basis(overlay, code, way);
        }
        writes.outcome.facts.push_back(fact("channel", wire::Channel_Name(channel->channel())));
    }
}

void note_source_class(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    const wire::SourceClass was = asset.before->source_class();
    const wire::SourceClass is = asset.after->source_class();
    if (was == is || !binds_twins(writes.overlay, asset.id)) {
        return;
    }
    // Owners may class their data as personal by themselves, which must not lift the fee ceiling.
    const bool leaves_public = was == wire::PUBLIC_DATA && is == wire::PERSONAL_DATA;
    if (!leaves_public && !exists<tables::ContentTies>(writes.overlay, asset.id)) {
        return;
    }
    Twins twins = twins_of(writes.overlay, asset.id);
    if (leaves_public || is != wire::PERSONAL_DATA) {
        twins.record.set_public_data(is != wire::ENTERPRISE_DATA);
    }
    if (!twins.record.lead().empty()) {
        twins.record.set_class_of(std::string(asset.id));
    }
    store_twins(writes.overlay, twins);
}

void note_channel(WriteSet& writes, const std::string& code) {
    Twins twins = twins_of(writes.overlay, code);
    if (!twins.record.lead().empty() && binds_twins(writes.overlay, code)) {
        twins.record.set_channel_of(code);
        store_twins(writes.overlay, twins);
    }
}

Verdict require_duties_of_twins(const ReadView& view, const std::string& code,
                                const wire::AssetRecord& asset) {
    const wire::TwinsRecord twins = twins_of(view, code).record;
    if (twins.lead().empty()) {
        return kPass;
    }
    const wire::SourceClass needed = duties_class(load_asset(view, twins.class_of()));
    if (is_stricter(needed, duties_class(asset))) {
        return refuse(Code::kTwinDiffers,
                      {fact("asset", code), fact("same_content_as", twins.class_of())},
                      {fact("operation", "revise_dataset"),
                       fact("source_class", wire::SourceClass_Name(needed))});
    }
    const auto channel = peek<tables::Channel>(view, twins.channel_of());
    if (channel && !exists<tables::Channel>(view, code)) {
        return refuse(Code::kTwinDiffers,
                      {fact("asset", code), fact("same_content_as", twins.channel_of())},
                      {fact("operation", "set_channel"),
                       fact("channel", wire::Channel_Name(channel->channel()))});
    }
    return kPass;
}

}  // namespace sanquan::contracts::content_postcondition
