// What an office looked at before it decided about an asset. Its client and the contracts compute the same digest. Pure.
#pragma once

#include "ledger/codec/canonical.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/chain.h"

namespace sanquan {

// Covers what the asset is and whose it is. Status, stage and reviews are left out, so that offices can decide side by side.
inline Digest asset_as_seen(const Chain& chain, const wire::AssetRecord& asset,
                            const wire::Dataset& dataset, const wire::Text& description) {
    wire::AssetRecord facts;
    facts.set_level(asset.level());
    facts.set_source_class(asset.source_class());
    facts.set_access(asset.access());
    facts.set_desensitised(asset.desensitised());
    *facts.mutable_owners() = asset.owners();
    facts.set_content(asset.content());
    facts.set_responsible_officer(asset.responsible_officer());
    facts.set_processings(asset.processings());
    const auto digest_of = [&](const auto& part) {
        return hash(chain.content_hash(), {encode(part)});
    };
    return hash(chain.content_hash(), {digest_of(facts).view(), digest_of(dataset).view(),
                                       digest_of(description).view()});
}

}  // namespace sanquan
